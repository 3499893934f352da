// An archive backed by a bucket on Amazon S3 or an S3-compatible server.

import type { S3 } from "@aws-sdk/client-s3";
import type {
  Archive,
  ArchiveCallOptions,
  ArchiveListOptions,
  ArchiveObject,
  ArchivePutOptions,
} from "@quorate/contracts";
import {
  type ArchiveFailure,
  archiveFolder,
  archiveKey,
  checkArgument,
  portable,
} from "@quorate/contracts/adapter-kit";
import { createClient } from "./client.ts";
import { failedTo, isMissing } from "./failure.ts";
import { listObjects } from "./listing.ts";
import { keyPrefixOf, parseOptions, type S3ArchiveOptions } from "./options.ts";
import { uploadObject } from "./upload.ts";

/**
 * Returns an archive stored in an existing S3 bucket. It doesn't connect until it's first used.
 *
 * @category Start here
 * @param options An options object, or a URL such as `s3://shop/production?region=eu-west-1`.
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if an option or the URL is invalid.
 * @example
 * await start({ state, archive: s3Archive({ bucket: "shop", prefix: "production" }), archiveKey });
 */
export function s3Archive(options: S3ArchiveOptions | string): Archive {
  const origin = { meta: import.meta, file: "s3-archive", export: "s3Archive", options };
  return portable(new S3Archive(parseOptions(options)), origin);
}

class S3Archive implements Archive {
  readonly name: string;
  readonly #options: S3ArchiveOptions;
  readonly #prefix: string;
  #client: S3 | undefined;

  constructor(options: S3ArchiveOptions) {
    this.#options = options;
    this.#prefix = keyPrefixOf(options);
    this.name = `s3://${options.bucket}/${this.#prefix}`.slice(0, -1);
  }

  async put(key: string, chunks: AsyncIterable<Uint8Array>, options: ArchivePutOptions) {
    checkArgument(archiveKey, "key", key);
    const { client, ...call } = await this.#begin("put", key, options);
    const { sizeBytes } = options;
    await uploadObject(client, { ...call, options: this.#options, chunks, sizeBytes });
  }

  async *get(key: string, options: ArchiveCallOptions = {}): AsyncIterable<Uint8Array> {
    checkArgument(archiveKey, "key", key);
    const { client, object, sending, fail } = await this.#begin("get", key, options);
    try {
      const { Body } = await client.getObject(object, sending);
      // In Node.js the body is a stream, and its connection is closed if the caller stops iterating
      // early.
      yield* Body as AsyncIterable<Uint8Array>;
    } catch (error) {
      fail(error);
    }
  }

  async *list(folder: string, options: ArchiveListOptions = {}): AsyncIterable<ArchiveObject> {
    checkArgument(archiveFolder, "folder", folder);
    const { client, object, sending, fail } = await this.#begin("list", folder, options);
    const { after = "" } = options;
    try {
      yield* listObjects(client, { object, prefix: this.#prefix, after, sending });
    } catch (error) {
      fail(error);
    }
  }

  async delete(key: string, options: ArchiveCallOptions = {}): Promise<void> {
    checkArgument(archiveKey, "key", key);
    const { client, object, sending, fail } = await this.#begin("delete", key, options);
    await client.deleteObject(object, sending).catch((error: unknown) => {
      // Amazon S3 ignores deletes of missing objects, but some compatible servers return an error.
      if (!isMissing(error)) fail(error);
    });
  }

  /**
   * Creates the client if necessary, and returns it with the parameters shared by this call's
   * requests.
   */
  async #begin(action: ArchiveFailure["action"], key: string, { signal }: ArchiveCallOptions) {
    signal?.throwIfAborted();
    const fail = failedTo({ archive: this.name, action, key, signal });
    this.#client ??= await createClient(this.#options).catch(fail);
    return {
      client: this.#client,
      object: { Bucket: this.#options.bucket, Key: this.#prefix + key },
      sending: signal === undefined ? {} : { abortSignal: signal },
      fail,
    };
  }
}
