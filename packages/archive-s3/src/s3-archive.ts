// An archive in a bucket of Amazon S3, or of a server with the same interface.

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
 * Returns an archive in a bucket that exists. It connects at its first call.
 *
 * @param options The options, or a URL such as `s3://shop/production?region=eu-west-1`.
 * @throws QuorateError `QUORATE_OPTIONS_INVALID`.
 * @example
 * await start({ state, archive: s3Archive({ bucket: "shop", prefix: "production" }) });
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
      // In Node, the body is a stream. An early end of the iteration closes its connection.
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
      // Unlike S3, some compatible servers report a missing object here.
      if (!isMissing(error)) fail(error);
    });
  }

  /** Returns the client, and the values that all requests of one call share. */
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
