// Starts the operations on the log storage that the core requests: writes, compactions and reads of
// old entries. They run outside of the loop, and report their completion as an input.

import { codeOf } from "@quorate/contracts";
import type { Entry, Ready } from "@quorate/core";
import type { Loop } from "./loop.ts";
import type { LostFiles } from "./lost-files.ts";

/**
 * The pause between two leadership transfers of a node that is short of space. If all nodes are
 * short of space, the leadership must not circulate quickly.
 */
const TRANSFER_EVERY_MS = 60_000;

/** The storage work of one node. */
export class LogWork {
  /** True while the files of the state machine have no space. */
  isMachineDiskLow = false;
  readonly #loop: Loop;
  readonly #lostFiles: LostFiles;
  #writesInFlight = 0;
  #wasDiskLow = false;
  #nextTransferMs = Number.NEGATIVE_INFINITY;

  constructor(loop: Loop, lostFiles: LostFiles) {
    this.#loop = loop;
    this.#lostFiles = lostFiles;
  }

  get isWriting(): boolean {
    return this.#writesInFlight > 0;
  }

  /**
   * True if new commands must be rejected. Elections and writes in flight use the remaining space.
   */
  get isDiskLow(): boolean {
    return this.#loop.storage.isDiskLow === true || this.isMachineDiskLow;
  }

  /** Starts the operations that the core requests, without waiting for any of them. */
  perform({ compactTo, write, logReads }: Ready): void {
    const { clock, storage, input, onStorageFailed: onError } = this.#loop;
    if (write !== undefined) this.#lostFiles.checkIfDue(clock.now(), "writing");
    // Votes are rare, so each of them can afford a check.
    if (write?.hardState !== undefined) this.#lostFiles.check();
    // The core holds back every vote and acknowledgement whose write does not complete.
    if (this.#lostFiles.error !== undefined) return;
    if (compactTo !== undefined) {
      storage.compact({ index: compactTo.index, term: compactTo.term }).catch(onError);
    }
    if (write !== undefined) {
      const { sequence, hardState, truncateFrom, entries } = write;
      this.#writesInFlight += 1;
      storage
        .write({ hardState, truncateFrom, entries })
        .then(() => input({ type: "persisted", sequence }), onError);
    }
    for (const { logReadId, ...range } of logReads) {
      const onRead = (entries: readonly Entry[]) => input({ type: "logRead", logReadId, entries });
      storage.read(range).then(onRead, (error: unknown) => {
        if (codeOf(error) === "QUORATE_OUT_OF_RANGE") {
          // The log was compacted while the read waited. The core then requests what remains.
          onRead([]);
        } else {
          onError(error);
        }
      });
    }
  }

  onPersisted(sequence: number): void {
    this.#loop.raft.persisted(sequence, this.#loop.clock.now());
    this.#writesInFlight -= 1;
  }

  /**
   * Reports a nearly full disk, and transfers the leadership to a node that may have more space.
   */
  checkSpace(nowMs: number): void {
    const { raft, publish } = this.#loop;
    const isDiskLow = this.isDiskLow;
    if (isDiskLow !== this.#wasDiskLow) publish({ type: "spaceChanged", isDiskLow });
    this.#wasDiskLow = isDiskLow;
    if (!isDiskLow || !raft.isLeader || nowMs < this.#nextTransferMs) return;
    this.#nextTransferMs = nowMs + TRANSFER_EVERY_MS;
    // If no other node can lead, this one stays the leader without accepting commands.
    raft.transferLeadership(undefined, nowMs);
  }
}
