// An archive backed by a bucket on Amazon S3 or an S3-compatible server.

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
import { Connection } from "./connection.ts";
import { downloadObject } from "./download.ts";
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
  readonly #connection: Connection;

  constructor(options: S3ArchiveOptions) {
    this.#options = options;
    this.#connection = new Connection(options);
    this.#prefix = keyPrefixOf(options);
    this.name = `s3://${options.bucket}/${this.#prefix}`.slice(0, -1);
  }

  async put(key: string, chunks: AsyncIterable<Uint8Array>, options: ArchivePutOptions) {
    checkArgument(archiveKey, "key", key);
    const call = this.#begin("put", key, options);
    const { sizeBytes } = options;
    await uploadObject(this.#connection, { ...call, options: this.#options, chunks, sizeBytes });
  }

  async *get(key: string, options: ArchiveCallOptions = {}): AsyncIterable<Uint8Array> {
    checkArgument(archiveKey, "key", key);
    const { object, sending, fail } = this.#begin("get", key, options);
    try {
      yield* downloadObject(this.#connection, { object, sending });
    } catch (error) {
      fail(error);
    }
  }

  async *list(folder: string, options: ArchiveListOptions = {}): AsyncIterable<ArchiveObject> {
    checkArgument(archiveFolder, "folder", folder);
    const { object, sending, fail } = this.#begin("list", folder, options);
    const { after = "" } = options;
    try {
      yield* listObjects(this.#connection, { object, prefix: this.#prefix, after, sending });
    } catch (error) {
      fail(error);
    }
  }

  async delete(key: string, options: ArchiveCallOptions = {}): Promise<void> {
    checkArgument(archiveKey, "key", key);
    const { object, sending, fail } = this.#begin("delete", key, options);
    const deleting = this.#connection.send((client) => client.deleteObject(object, sending));
    await deleting.catch((error: unknown) => {
      // Amazon S3 ignores deletes of missing objects, but some compatible servers return an error.
      if (!isMissing(error)) fail(error);
    });
  }

  /** Returns the parameters shared by this call's requests. */
  #begin(action: ArchiveFailure["action"], key: string, { signal }: ArchiveCallOptions) {
    signal?.throwIfAborted();
    const fail = failedTo({ archive: this.name, action, key, signal });
    return {
      object: { Bucket: this.#options.bucket, Key: this.#prefix + key },
      sending: signal === undefined ? {} : { abortSignal: signal },
      fail,
    };
  }
}
