// Defines the steps for writing a new snapshot's pages to disk. There's an implementation for each
// kind of stream, in checkpoint.ts, received.ts and no-database.ts.

import type { StoreDirectory } from "./directory.ts";
import type { Generations } from "./generations.ts";
import type { Manifest } from "./manifest.ts";
import type { PageRange } from "./records.ts";

/**
 * A snapshot that's being written. Its methods are called in the order they're listed, and only one
 * draft at a time can be between `publish` and `complete`.
 */
export type Draft = {
  /**
   * Only valid once the last record has been added. Undefined if the snapshot doesn't include a
   * database.
   */
  readonly manifest: Manifest | undefined;
  /**
   * Stores a batch of records whose page numbers have already been validated. Must not retain the
   * buffer.
   */
  add(batch: Uint8Array): Promise<void>;
  /**
   * Flushes the records to disk. This can be slow, so it runs without blocking other calls to the
   * store.
   */
  sync(): Promise<void>;
  /** Called just before the wrapped store commits, once the snapshot is known not to be stale. */
  publish(): Promise<void>;
  /** Finishes up after the wrapped store has committed. */
  complete(): Promise<void>;
  /**
   * Undoes the earlier steps. Only called when it's certain that the wrapped store didn't commit.
   */
  discard(): Promise<void>;
  /** Closes the files, whether or not the snapshot was committed. Never rejects. */
  close(): Promise<void>;
};

export type DraftContext = {
  readonly place: StoreDirectory;
  readonly generations: Generations;
  /** The snapshot's log index. */
  readonly index: number;
  /** Gives each concurrent writer its own temporary file names. */
  readonly id: number;
  /**
   * Preserves the current contents of the given pages for any readers that have this generation
   * open. Never rejects.
   */
  saveForReaders(generation: number, ranges: readonly PageRange[]): Promise<void>;
};
