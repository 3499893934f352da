// An in-memory image of a disk's contents: the log, the latest snapshot and the metadata. Each disk
// has two images, one for what reads see and one for what would survive a power failure.

import type {
  ChecksummedSnapshot,
  Configuration,
  Entry,
  EntryId,
  HardState,
  LogWrite,
  StoreIdentity,
} from "@quorate/contracts";
import type { LogContent } from "@quorate/contracts/adapter-kit";
import { configurationOf } from "../checkers/configurations.ts";

export type SnapshotImage = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

export type PlacedConfiguration = { readonly index: number; readonly configuration: Configuration };

/** An operation that a process submits to its disk. */
export type DiskOperation =
  | { readonly kind: "initialise"; readonly identity: StoreIdentity }
  | { readonly kind: "write"; readonly write: LogWrite }
  | { readonly kind: "compact"; readonly base: EntryId }
  /** Atomically replaces the current snapshot. */
  | { readonly kind: "snapshot"; readonly snapshot: SnapshotImage }
  | MetadataWrite
  /** A no-op that completes once all earlier operations are durable. */
  | { readonly kind: "barrier" };

/**
 * A metadata write is applied to both of a disk's images, so the first one caches the result in
 * `parsed` to avoid parsing the JSON twice.
 */
type MetadataWrite = {
  readonly kind: "metadata";
  readonly metadata: string;
  parsed?: StoreMetadata;
};

/**
 * The metadata that `@quorate/node` stores. A node begins a new generation every time it starts,
 * and once a minute after that.
 */
type StoreMetadata = {
  readonly clusterId?: string;
  readonly history?: { readonly generation: number };
  readonly peers?: readonly {
    readonly nodeId: string;
    readonly incarnation: string;
    readonly generation: number;
  }[];
  /** Set once a peer has detected that this store was rolled back to an older copy. */
  readonly rejection?: { readonly lastIndex?: number };
};

export class LogImage implements LogContent {
  identity: StoreIdentity | undefined;
  hardState: HardState = { term: 0, votedFor: undefined };
  base: EntryId = { index: 0, term: 0 };
  snapshot: SnapshotImage | undefined;
  metadata: string | undefined;
  parsedMetadata: StoreMetadata = {};
  /** The cluster ID from the metadata, or "none" if the node has never started. */
  clusterId = "none";
  entries: Entry[] = [];
  /**
   * All snapshots stored after the log's base. The latest one isn't enough, because a compaction
   * can be held up by a slow write until its snapshot has been replaced by a newer one with a
   * different configuration.
   */
  laterSnapshots: readonly ChecksummedSnapshot[] = [];
  /** The configuration in effect at the log's base, or the compacted entry that contains it. */
  #baseConfiguration: Entry | Configuration | undefined;
  /**
   * Caches `configuration`, which is read on every iteration of the node's loop. It's computed
   * lazily because a storage adapter must accept arbitrary bytes, which may not decode.
   */
  #newest: { readonly found: PlacedConfiguration | undefined } | undefined;

  /** The latest configuration in the log or at its base, or undefined if there isn't one yet. */
  get configuration(): PlacedConfiguration | undefined {
    this.#newest ??= { found: this.#findNewest() };
    return this.#newest.found;
  }

  /** The generation from the metadata, or 0 if the node has never started. */
  get generation(): number {
    return this.parsedMetadata.history?.generation ?? 0;
  }

  /** True once the store would refuse a node that has a different ID or cluster name. */
  get hasFixedIdentity(): boolean {
    const hasData = this.hardState.term > 0 || this.lastIndex > 0 || this.snapshot !== undefined;
    return this.identity !== undefined && hasData;
  }

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  get hasData(): boolean {
    return this.lastIndex > 0 || this.snapshot !== undefined;
  }

  get lastTerm(): number {
    return this.entries.at(-1)?.term ?? this.base.term;
  }

  /** Returns true if the entry is in the log or its index is covered by the snapshot. */
  holds(index: number, term: number): boolean {
    return (
      index <= (this.snapshot?.stored.index ?? 0) ||
      index < this.base.index ||
      this.termAt(index) === term
    );
  }

  entryAt(index: number): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  /** Returns the term at `index`, or undefined if that index is neither in the log nor its base. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /** Returns a copy that can be modified without affecting this image. */
  copy(): LogImage {
    const image: LogImage = Object.assign(new LogImage(), this, { entries: this.entries.slice() });
    image.#baseConfiguration = this.#baseConfiguration;
    return image;
  }

  apply(operation: DiskOperation): void {
    if (operation.kind === "initialise") this.identity = operation.identity;
    if (operation.kind === "write") this.#write(operation.write);
    if (operation.kind === "compact") this.#compact(operation.base);
    if (operation.kind === "snapshot") this.#writeSnapshot(operation.snapshot);
    if (operation.kind === "metadata") this.#writeMetadata(operation);
  }

  #writeSnapshot(snapshot: SnapshotImage): void {
    this.snapshot = snapshot;
    this.laterSnapshots = [...this.laterSnapshots, snapshot.stored];
  }

  #writeMetadata(write: MetadataWrite): void {
    write.parsed ??= parseMetadata(write.metadata);
    this.metadata = write.metadata;
    this.parsedMetadata = write.parsed;
    this.clusterId = this.parsedMetadata.clusterId ?? this.clusterId;
  }

  #write({ hardState, truncateFrom, entries }: LogWrite): void {
    if (truncateFrom !== undefined) this.entries.length = truncateFrom - this.base.index - 1;
    this.entries.push(...entries);
    if (truncateFrom !== undefined || entries.some(isConfiguration)) this.#newest = undefined;
    this.hardState = hardState ?? this.hardState;
  }

  #compact(base: EntryId): void {
    if (base.index <= this.base.index) return;
    const isInLog = this.termAt(base.index) === base.term;
    const covered = this.entries
      .splice(0, isInLog ? base.index - this.base.index : Infinity)
      .findLast(isConfiguration);
    const ownSnapshot = this.laterSnapshots.findLast(({ index }) => index === base.index);
    this.laterSnapshots = this.laterSnapshots.filter(({ index }) => index > base.index);
    if (!isInLog) this.#baseConfiguration = (ownSnapshot ?? this.snapshot?.stored)?.configuration;
    else if (covered !== undefined) this.#baseConfiguration = covered;
    this.base = base;
    this.#newest = undefined;
  }

  #findNewest(): PlacedConfiguration | undefined {
    const entry = this.entries.findLast(isConfiguration);
    const source = entry ?? this.#baseConfiguration;
    if (source === undefined) return undefined;
    return {
      index: (entry ?? this.base).index,
      configuration: "data" in source ? configurationOf(source) : source,
    };
  }
}

function parseMetadata(metadata: string): StoreMetadata {
  try {
    return JSON.parse(metadata) as StoreMetadata;
  } catch {
    // A storage adapter must accept any string as metadata, even if it isn't JSON.
    return {};
  }
}

function isConfiguration({ kind }: Entry): boolean {
  return kind === "configuration";
}
