// The steps by which the pages of a new snapshot reach their files. checkpoint.ts, received.ts and
// no-database.ts implement them for the three kinds of stream.

import type { StoreDirectory } from "./directory.ts";
import type { Generations } from "./generations.ts";
import type { Manifest } from "./manifest.ts";
import type { PageRange } from "./records.ts";

/** The methods are called in this order. `publish` and `complete` of two drafts never overlap. */
export type Draft = {
  /** Valid after the last record. Undefined for a snapshot without a database. */
  readonly manifest: Manifest | undefined;
  /** Stores a batch of records, whose page numbers are valid. Must not keep the buffer. */
  add(batch: Uint8Array): Promise<void>;
  /** Makes the records durable. This slow step delays no other call of the store. */
  sync(): Promise<void>;
  /** The last step before the wrapped store commits. The snapshot is not stale. */
  publish(): Promise<void>;
  /** The work after the wrapped store has committed. */
  complete(): Promise<void>;
  /** Undoes the earlier steps. Called only if the wrapped store has certainly not committed. */
  discard(): Promise<void>;
  /** Closes the files, whatever the result was. Never rejects. */
  close(): Promise<void>;
};

export type DraftContext = {
  readonly place: StoreDirectory;
  readonly generations: Generations;
  /** The log index of the snapshot. */
  readonly index: number;
  /** Distinguishes the temporary files of concurrent writers. */
  readonly id: number;
  /** Saves the present content of pages for the open readers of a generation. Never rejects. */
  saveForReaders(generation: number, ranges: readonly PageRange[]): Promise<void>;
};
