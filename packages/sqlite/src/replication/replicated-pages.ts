// Manages a node's database pages and implements the replication steps of the `Engine` interface.
// This layer doesn't run any SQL.
//
//   versions.ts         tracks where each version of each page is stored
//   pending-writes.ts   on the leader: groups transactions into effect batches
//   capture.ts          on the leader: turns WAL frames into effects
//   patch.ts            on a follower: turns effects into WAL frames
//   spool.ts            buffers the parts of an incomplete large transaction
//   checkpoints.ts      copies WAL frames to the database file

import { Encoder } from "@quorate/state/internal";
import type { DatabaseFiles } from "../wal/database-files.ts";
import { Checkpoints } from "./checkpoints.ts";
import { decodePart, type Part, writeFormat } from "./effects.ts";
import { concatenated } from "./chunks.ts";
import { Patch } from "./patch.ts";
import { type BatchLimits, PendingWrites } from "./pending-writes.ts";
import { Spool } from "./spool.ts";
import { type Summary, writeSummary } from "./summary.ts";
import { Versions } from "./versions.ts";

export type PageLimits = BatchLimits & {
  /** The number of WAL frames that triggers a checkpoint. This can change at run time. */
  readonly checkpointFrames: number;
};

type Parts = {
  readonly files: DatabaseFiles;
  readonly limits: PageLimits;
  /** Called when a page doesn't match its checksum. */
  readonly onCorruption: (pageNumber: number) => void;
};

type Sealed = { readonly effects: Uint8Array; readonly isLast: boolean };

const noEffects = new Uint8Array(0);

export class ReplicatedPages {
  readonly versions: Versions;
  readonly writes: PendingWrites;
  readonly checkpoints: Checkpoints;
  readonly #parts: Parts;
  /** The batches in flight, oldest first. A batch without any effects is stored as undefined. */
  #inFlight: (Sealed | undefined)[] = [];
  #spool: Spool;

  /** `summary` must describe the current contents of the database file. */
  constructor(parts: Parts, summary: Summary) {
    this.#parts = parts;
    this.versions = new Versions(parts.files, summary);
    this.writes = new PendingWrites(this.versions, parts.limits);
    this.checkpoints = new Checkpoints(this.versions, () => parts.limits.checkpointFrames);
    this.#spool = new Spool(parts.files.name.directory);
  }

  /** True if the cluster doesn't have a fence, and hasn't started creating the database. */
  get isUnused(): boolean {
    const { pageCount, catalog } = this.versions.committed.summary;
    const isCatalogEmpty = !catalog.isCreated && catalog.fence === undefined;
    return isCatalogEmpty && pageCount === 1 && this.#spool.count === 0;
  }

  /** See `Engine.seal`. */
  seal(): Uint8Array | undefined {
    const captured = this.writes.seal();
    if (captured?.type === "corrupted") {
      this.#parts.onCorruption(captured.pageNumber);
      return undefined;
    }
    this.#inFlight.push(captured);
    return captured?.effects ?? noEffects;
  }

  confirm(): void {
    const sealed = this.#inFlight.shift();
    if (sealed === undefined) return;
    if (sealed.isLast) {
      this.versions.confirm();
      this.#discardParts();
    } else {
      // The leader has to keep the parts too, because after an undo it applies the final part the
      // same way a follower does.
      this.keepPart(sealed.effects);
    }
  }

  undo(): void {
    this.#inFlight = [];
    this.writes.undo();
  }

  /** Stores a committed part until the final part of its transaction arrives. */
  keepPart(effects: Uint8Array): void {
    // This is the start of a new transaction, so discard any parts left over from one that was
    // interrupted by a leader change.
    if (decodePart(effects).position === 0) this.#discardParts();
    this.#spool.add(effects);
  }

  /**
   * Applies the change whose final part is `last`, yielding between parts so that the caller can
   * run other work. If this throws, the committed version is unchanged.
   */
  *apply(last: Part): Generator<undefined, void> {
    const patch = new Patch(this.versions);
    if (last.position > this.#spool.count) {
      throw new Error("part of a large transaction is missing");
    }
    for (const effects of this.#spool.read(last.position)) {
      patch.add(decodePart(effects));
      yield;
    }
    patch.add(last);
    this.#discardParts();
    for (const pageNumber of patch.corrupted) this.#parts.onCorruption(pageNumber);
  }

  /**
   * Returns the summary, followed by any spooled parts. The pages aren't included because they're
   * in the database file.
   */
  snapshot(): Iterable<Uint8Array> {
    const spool = this.#spool;
    const writer = new Encoder();
    writeFormat(writer);
    writeSummary(writer, this.versions.committed.summary);
    spool.retain();
    return concatenated([[writer.take()], spool.read(spool.count)], () => spool.release());
  }

  close(): void {
    this.#spool.release();
    this.#parts.files.close();
  }

  #discardParts(): void {
    if (this.#spool.count === 0) return;
    this.#spool.release();
    this.#spool = new Spool(this.#parts.files.name.directory);
  }
}
