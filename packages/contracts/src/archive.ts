// The interface for an archive, which is an object store outside the cluster, such as an S3 bucket.
// The leader uploads committed entries and snapshots there so that they can be restored later.

export type ArchiveCallOptions = {
  /** Aborts the call, causing it to reject. An aborted `put` or `delete` may still take effect. */
  readonly signal?: AbortSignal | undefined;
};

export type ArchivePutOptions = ArchiveCallOptions & {
  /** The combined size of all the chunks. */
  readonly sizeBytes: number;
};

export type ArchiveListOptions = ArchiveCallOptions & {
  /** Only list keys that sort after this string. It doesn't have to be an existing key. */
  readonly after?: string | undefined;
};

export type ArchiveObject = { readonly key: string; readonly sizeBytes: number };

/**
 * A key-value store for objects. Multiple processes may use the same archive concurrently.
 *
 * Keys are slash-separated paths such as `5f0c/log/0001`. Each segment consists of letters, digits,
 * `.`, `_` and `-`, and doesn't start with `.`. A key is never also the parent folder of another
 * key.
 *
 * Failed calls reject with `QUORATE_ARCHIVE_FAILED`. The reason is `denied` if an operator has to
 * fix the problem, and `unreachable` otherwise. The archive must remain usable after any failure,
 * and must not keep the process alive while it's idle.
 *
 * The directory or bucket must already exist. If it doesn't, every call rejects rather than
 * creating it.
 */
export type Archive = {
  /**
   * The location to show in messages, such as `s3://shop/production`. Must not include credentials.
   */
  readonly name: string;
  /**
   * Explains why this archive can't be used as a witness. Set it if a listing on one host could
   * ever miss an object stored by another. Nodes with the `witness` option will then refuse the
   * archive and show this explanation. Unset by default.
   */
  readonly whyNoWitness?: string | undefined;
  /**
   * Stores an object and resolves once it's durable. A partially written object must never be
   * visible to `get` or `list`. Putting an existing key again must succeed. You can keep either
   * version, but don't mix them, because encrypting the same data twice gives different bytes.
   *
   * Objects may not fit in memory, so only consume `chunks` as fast as you can store them. If
   * `chunks` throws, store nothing and reject with the same error.
   */
  put(key: string, chunks: AsyncIterable<Uint8Array>, options: ArchivePutOptions): Promise<void>;
  /**
   * Streams an object's contents. The caller may retain the chunks and may stop iterating early. If
   * the object doesn't exist, the iterator rejects with `QUORATE_ARCHIVE_FAILED/missing`.
   */
  get(key: string, options?: ArchiveCallOptions): AsyncIterable<Uint8Array>;
  /**
   * Recursively lists the objects under `folder` in ascending key order. `folder` is either empty
   * or ends with `/`. The listing must reflect every `put` and `delete` that resolved before the
   * call. Objects that are stored or deleted concurrently may or may not appear.
   *
   * The iterator must reject if the listing is incomplete. If it wrongly came back empty, a node
   * that had lost its disk would bootstrap a new cluster without its data.
   */
  list(folder: string, options?: ArchiveListOptions): AsyncIterable<ArchiveObject>;
  /** Deletes an object. Deleting an object that doesn't exist isn't an error. */
  delete(key: string, options?: ArchiveCallOptions): Promise<void>;
};
