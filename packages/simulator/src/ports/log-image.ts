// The content of a disk as plain data: the log, the latest snapshot and the metadata. A disk has
// two images: the visible content, and the content that would survive a power loss.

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

/** A snapshot with its content. */
export type SnapshotImage = { readonly stored: ChecksummedSnapshot; readonly content: Uint8Array };

export type PlacedConfiguration = { readonly index: number; readonly configuration: Configuration };

/** An operation that a process submits to its disk. */
export type DiskOperation =
  | { readonly kind: "initialise"; readonly identity: StoreIdentity }
  | { readonly kind: "write"; readonly write: LogWrite }
  | { readonly kind: "compact"; readonly base: EntryId }
  /** Replaces the snapshot atomically. */
  | { readonly kind: "snapshot"; readonly snapshot: SnapshotImage }
  | MetadataWrite
  /** Changes nothing. It completes when all earlier operations are durable. */
  | { readonly kind: "barrier" };

/** Both images of a disk apply this operation. The first one parses the metadata for both. */
type MetadataWrite = {
  readonly kind: "metadata";
  readonly metadata: string;
  parsed?: StoreMetadata;
};

/**
 * The metadata of `@quorate/node`. A node begins a new generation at every start and every minute.
 */
type StoreMetadata = {
  readonly clusterId?: string;
  readonly history?: { readonly generation: number };
  readonly peers?: readonly {
    readonly nodeId: string;
    readonly incarnation: string;
    readonly generation: number;
  }[];
  /** Set if a peer has recognised the store as an older copy. */
  readonly rejection?: object;
};

export class LogImage implements LogContent {
  identity: StoreIdentity | undefined;
  hardState: HardState = { term: 0, votedFor: undefined };
  base: EntryId = { index: 0, term: 0 };
  snapshot: SnapshotImage | undefined;
  metadata: string | undefined;
  /** The content of `metadata`. */
  parsedMetadata: StoreMetadata = {};
  /** The cluster id in the metadata. It is "none" before the first start. */
  clusterId = "none";
  entries: Entry[] = [];
  /**
   * The snapshots that have been stored after the base. A compaction can wait behind a slow write
   * until a newer snapshot, with another configuration, has replaced its own.
   */
  laterSnapshots: readonly ChecksummedSnapshot[] = [];
  /** The configuration as of the base, or the compacted entry that contains it. */
  #baseConfiguration: Entry | Configuration | undefined;
  /**
   * A cache for `configuration`, which every turn reads. Entries are decoded only on request,
   * because a storage must accept any bytes.
   */
  #newest: { readonly found: PlacedConfiguration | undefined } | undefined;

  /** The newest configuration in the log or its base. Undefined if the store has none yet. */
  get configuration(): PlacedConfiguration | undefined {
    this.#newest ??= { found: this.#findNewest() };
    return this.#newest.found;
  }

  /** The generation in the metadata. It is 0 before the first start. */
  get generation(): number {
    return this.parsedMetadata.history?.generation ?? 0;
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

  /** Returns true if the log has the entry, or if the snapshot covers its index. */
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

  /** Returns the term of an entry or of the base. Returns undefined for any other index. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /** Returns an independent copy. */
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
    // A storage must accept any string as metadata.
    return {};
  }
}

function isConfiguration({ kind }: Entry): boolean {
  return kind === "configuration";
}
