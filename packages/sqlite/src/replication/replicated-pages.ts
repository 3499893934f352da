// The pages of one node's database, with the steps of the port `Engine`. No SQL runs here.
//
//   versions.ts         where each version of each page is
//   pending-writes.ts   on the leader: which transactions form an effect batch
//   capture.ts          on the leader: from frames to effects
//   patch.ts            on a follower: from effects to frames
//   spool.ts            the parts of a large transaction that is not complete yet
//   checkpoints.ts      from frames to the database file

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
  /** A checkpoint is due when the WAL has this many frames. The value may change. */
  readonly checkpointFrames: number;
};

type Parts = {
  readonly files: DatabaseFiles;
  readonly limits: PageLimits;
  /** Called for a page whose bytes do not match its checksum. */
  readonly onCorruption: (pageNumber: number) => void;
};

type Sealed = { readonly effects: Uint8Array; readonly isLast: boolean };

const noEffects = new Uint8Array(0);

export class ReplicatedPages {
  readonly versions: Versions;
  readonly writes: PendingWrites;
  readonly checkpoints: Checkpoints;
  readonly #parts: Parts;
  /** One element for each batch in flight, oldest first; undefined for a batch without effects. */
  #inFlight: (Sealed | undefined)[] = [];
  #spool: Spool;

  /** `summary` describes the database file. */
  constructor(parts: Parts, summary: Summary) {
    this.#parts = parts;
    this.versions = new Versions(parts.files, summary);
    this.writes = new PendingWrites(this.versions, parts.limits);
    this.checkpoints = new Checkpoints(this.versions, () => parts.limits.checkpointFrames);
    this.#spool = new Spool(parts.files.name.directory);
  }

  /** True until the creation or the import of the database has begun. */
  get isUnused(): boolean {
    const { pageCount, catalog } = this.versions.committed.summary;
    return !catalog.isCreated && pageCount === 1 && this.#spool.count === 0;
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
      // The leader needs the parts too: after an undo, it applies the last part like a follower.
      this.keepPart(sealed.effects);
    }
  }

  undo(): void {
    this.#inFlight = [];
    this.writes.undo();
  }

  /** Stores a committed part that is not the last part of its transaction. */
  keepPart(effects: Uint8Array): void {
    // A first part ends an earlier transaction whose leader was lost.
    if (decodePart(effects).position === 0) this.#discardParts();
    this.#spool.add(effects);
  }

  /**
   * Applies the change that ends with `last`. Yields between its parts, so that the caller can let
   * other work run. If it throws, the committed version is unchanged.
   */
  *apply(last: Part): Generator<undefined, void> {
    const patch = new Patch(this.versions);
    if (last.position > this.#spool.count) throw new Error("a part of a transaction is missing");
    for (const effects of this.#spool.read(last.position)) {
      patch.add(decodePart(effects));
      yield;
    }
    patch.add(last);
    this.#discardParts();
    for (const pageNumber of patch.corrupted) this.#parts.onCorruption(pageNumber);
  }

  /** Returns the summary, and then the parts that wait. The pages themselves are in the file. */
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
