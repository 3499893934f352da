// A small machine that keeps its own state, like a database: it appends each command to a journal,
// and `persist` only syncs the journal and writes a marker. A test can select a defect.

import type {
  CommittedCommand,
  DurableStateMachine,
  SnapshotPosition,
  SnapshotReader,
  SnapshotStore,
  StoredSnapshot,
} from "@quorate/contracts";
import {
  concatBytes,
  createSnapshotStore,
  type SnapshotDraft,
} from "@quorate/contracts/adapter-kit";

export type Mistake =
  | "none"
  | "forgets the ticket"
  | "counts batches"
  | "keeps its journal behind the marker"
  | "writes the marker before it syncs"
  | "persists what was applied meanwhile"
  | "streams its current state"
  | "switches when it receives"
  | "keeps its journal in install"
  | "deletes the received state too early"
  | "forgets a received snapshot";

export const KEYS = 4;

/**
 * A state: the counts in `base`, incremented for each key in the journal from `from` (inclusive) to
 * `to` (exclusive).
 */
type Extent = { readonly base: Uint8Array; readonly from: number; readonly to: number };
type Marker = Extent & { readonly stored: Required<StoredSnapshot> };

/** An assignment of `marker` or `received` is atomic and durable. The journal needs a sync. */
export class JournalDisk {
  journal: number[] = [];
  syncedLength = 0;
  marker: Marker | undefined;
  received: Marker | undefined;

  crash(): void {
    this.journal = this.journal.slice(0, this.syncedLength);
  }
}

/** Counts how often each key was applied. A command consists of one key. */
export class JournalMachine implements DurableStateMachine<number, number, number> {
  readonly zeroCopy = true;
  readonly snapshots: SnapshotStore;
  readonly #disk: JournalDisk;
  readonly #step: () => void;
  readonly #mistake: Mistake;
  /** The states that `persist` is writing, by their index. Other drafts come from a leader. */
  readonly #persisting = new Map<number, Extent>();
  #start: Omit<Extent, "to"> = { base: new Uint8Array(KEYS), from: 0 };

  constructor(disk: JournalDisk, step: () => void, mistake: Mistake) {
    this.#disk = disk;
    this.#step = step;
    this.#mistake = mistake;
    this.snapshots = createSnapshotStore("a journal", async () => {
      this.#cutJournal();
      return {
        found: this.#latest?.stored,
        begin: async ({ index }) => this.#draft(this.#persisting.get(index)),
        open: async () => this.#latest && this.#reader(this.#latest),
      };
    });
  }

  async apply(batch: readonly CommittedCommand[]): Promise<readonly number[]> {
    if (this.#mistake === "counts batches") this.#append(0);
    return batch.map(({ data }) => this.#append(data[0] ?? 0));
  }

  query(key: number): number {
    return this.#countsOf(this.#current)[key] ?? 0;
  }

  async persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    const extent = this.#current;
    const counts = this.#countsOf(extent);
    this.#persisting.set(position.index, extent);
    // The writer only computes size and checksum: the draft stores no copy.
    const configuration = { ...position.configuration };
    if (this.#mistake === "forgets the ticket") delete configuration.ticket;
    const writer = await this.snapshots.create({ ...position, configuration });
    await writer.write(counts);
    return writer.commit();
  }

  async install({ index }: StoredSnapshot): Promise<void> {
    const disk = this.#disk;
    const { received, journal } = disk;
    if (received?.stored.index === index) {
      if (this.#mistake === "deletes the received state too early") this.#deleteReceived();
      const from = this.#mistake === "keeps its journal in install" ? 0 : journal.length;
      this.#sync();
      this.#step();
      disk.marker = { ...received, from, to: journal.length };
      this.#deleteReceived();
    }
    this.#start = disk.marker ?? this.#start;
  }

  get #current(): Extent {
    return { ...this.#start, to: this.#disk.journal.length };
  }

  get #latest(): Marker | undefined {
    const { marker, received } = this.#disk;
    if (this.#mistake === "forgets a received snapshot") return marker;
    return (received?.stored.index ?? 0) > (marker?.stored.index ?? 0) ? received : marker;
  }

  #countsOf({ base, from, to }: Extent): Uint8Array {
    const keys = this.#disk.journal.slice(from, to);
    return base.map((count, key) => count + keys.filter((other) => other === key).length);
  }

  #append(key: number): number {
    this.#step();
    this.#disk.journal.push(key);
    return this.query(key);
  }

  #sync(): void {
    this.#step();
    this.#disk.syncedLength = this.#disk.journal.length;
  }

  #cutJournal(): void {
    if (this.#mistake === "keeps its journal behind the marker") return;
    this.#step();
    this.#disk.journal = this.#disk.journal.slice(0, this.#disk.marker?.to ?? 0);
    this.#sync();
  }

  #deleteReceived(): void {
    this.#step();
    this.#disk.received = undefined;
  }

  #draft(own: Extent | undefined): SnapshotDraft {
    const blocks: Uint8Array[] = [];
    return {
      append: async (block) => void blocks.push(block),
      install: async (stored) => {
        if (own !== undefined) return this.#writeMarker({ ...own, stored });
        this.#step();
        this.#disk.received = { stored, base: concatBytes(blocks), from: 0, to: 0 };
        if (this.#mistake === "switches when it receives") await this.install(stored);
      },
      discard: async () => {},
    };
  }

  #writeMarker(marker: Marker): void {
    const isLate = this.#mistake === "persists what was applied meanwhile";
    if (this.#mistake !== "writes the marker before it syncs") this.#sync();
    this.#step();
    this.#disk.marker = isLate ? { ...marker, to: this.#disk.journal.length } : marker;
    this.#sync();
  }

  #reader(marker: Marker): SnapshotReader {
    const isCurrent = this.#mistake === "streams its current state";
    const content = this.#countsOf(isCurrent ? this.#current : marker);
    return {
      snapshot: marker.stored,
      read: async (offset, length) => content.slice(offset, offset + length),
      close: async () => {},
    };
  }
}
