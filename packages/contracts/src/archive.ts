// The port for an archive: a store of objects outside the cluster, such as an S3 bucket. The leader
// uploads committed entries and snapshots to it, and a restore reads them.

export type ArchiveCallOptions = {
  /** Ends the call, which then rejects. An aborted `put` or `delete` may still take effect. */
  readonly signal?: AbortSignal | undefined;
};

export type ArchivePutOptions = ArchiveCallOptions & {
  /** The total length of the chunks. */
  readonly sizeBytes: number;
};

export type ArchiveListOptions = ArchiveCallOptions & {
  /** Lists only the keys that sort after this string, which need not be the key of an object. */
  readonly after?: string | undefined;
};

export type ArchiveObject = { readonly key: string; readonly sizeBytes: number };

/**
 * Stores objects under keys. Several processes may use one archive at the same time.
 *
 * A key is a path such as `5f0c/log/0001`: names of letters, digits, `.`, `_` and `-`, with `/`
 * between them. No name begins with `.`, and no key is a folder of another key.
 *
 * Calls reject with `QUORATE_ARCHIVE_FAILED`. Its reason is `denied` if only an operator can end
 * the failure, and `unreachable` otherwise. The archive stays usable after every failure. Between
 * calls, it keeps no process alive.
 *
 * The directory or bucket must exist. If it does not, every call rejects, and none creates it.
 */
export type Archive = {
  /** The place for messages, such as `s3://shop/production`. It contains no credentials. */
  readonly name: string;
  /**
   * Set it if the listing of one machine may miss what another has stored, even rarely. A node with
   * the option `witness` then rejects this archive, and shows this reason. Default: none.
   */
  readonly whyNoWitness?: string | undefined;
  /**
   * Stores an object, and resolves when it is durable. No `get` or `list` ever sees a part of it.
   * A second `put` of a key has the same content as the first, and succeeds.
   *
   * An object may be larger than the memory, so read `chunks` only as fast as they are stored. If
   * `chunks` throws, nothing is stored, and the call rejects with that error.
   */
  put(key: string, chunks: AsyncIterable<Uint8Array>, options: ArchivePutOptions): Promise<void>;
  /**
   * Yields the bytes of an object. The caller may keep the chunks, and may end the iteration early.
   * The iteration rejects with `QUORATE_ARCHIVE_FAILED/missing` if there is no such object.
   */
  get(key: string, options?: ArchiveCallOptions): AsyncIterable<Uint8Array>;
  /**
   * Yields the objects at any depth below `folder`, ascending by key. `folder` is empty, or ends
   * with `/`. The result reflects every `put` and `delete` that resolved before this call. It may
   * include or omit an object that is stored or deleted meanwhile.
   *
   * The iteration rejects unless the store has returned a complete listing. After an empty result,
   * a node that has lost its disk begins a new cluster without its data.
   */
  list(folder: string, options?: ArchiveListOptions): AsyncIterable<ArchiveObject>;
  /** Deletes an object. Succeeds if there is no such object. */
  delete(key: string, options?: ArchiveCallOptions): Promise<void>;
};
