// Repairs corrupted pages with copies from other nodes. Start reading here.
//
//   corruption.ts          which pages are corrupted, and how they are overwritten
//   scrub.ts           looks for corruption in the background
//   outside-writes.ts  notices the writes of other programs
//   salvage.ts         exports the intact data if no repair is possible
//   fetch.ts           one round of requests to the peers
//   page-request.ts    the bytes of such a request
//
// A node with a corrupted page runs no SQL, but it continues to vote and to apply its log.

import { type Clock, codeOf, isQuorateError, type Random } from "@quorate/contracts";
import type { CallOptions } from "@quorate/raft";
import { stopped } from "@quorate/raft/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { isCorruptionReport } from "../sql/errors.ts";
import { isShortage } from "../wal/open-file.ts";
import {
  checkFailed,
  corruptedAlone,
  corruptionFound,
  corruptionRepaired,
  noCopy,
  notRepairedYet,
} from "./errors.ts";
import { type Fetched, fetchPages, peersOf } from "./fetch.ts";
import { pagesPerRequest } from "./page-request.ts";
import { salvage } from "./salvage.ts";
import { Scrub } from "./scrub.ts";
import { Waiters } from "./waiters.ts";

type Parts = {
  readonly node: DatabaseNode;
  readonly engine: SqlEngine;
  readonly directory: string;
  readonly clock: Clock;
  readonly random: Random;
  /**
   * Requests a checkpoint. The file may still have an old, corrupted version of a repaired page.
   */
  readonly checkpoint: () => void;
};

const PAUSE_MS = 200;
/** SQL waits this long for the fast pass to find a second corrupted page. */
const SAMPLE_MS = 400;
/** A leader transfers its leadership after this time, and tries again at the longer interval. */
const TRANSFER_AFTER_MS = 1000;
const TRANSFER_EVERY_MS = 5000;
/** The node stops if all peers respond for this long without a usable copy. */
const GIVE_UP_MS = 60_000;
/**
 * After a fast pass without a finding, errors of SQLite begin no pass for this long. A database can
 * be malformed with intact pages, for example if it was imported that way.
 */
const TRUST_MS = 60_000;

export class Repair {
  /** The number of pages that this process has repaired. */
  repairedPages = 0;
  readonly #parts: Parts;
  readonly #scrub: Scrub;
  readonly #waiters: Waiters;
  #isRepairing = false;
  #hasPassFoundCorruption = false;
  #trustedUntilMs = -Infinity;
  #cancelTransfer = (): void => {};

  /** Starts the scrub. All work ends when the node stops. */
  constructor(parts: Parts) {
    const { node, engine, clock } = parts;
    this.#parts = parts;
    this.#waiters = new Waiters(clock);
    this.#scrub = new Scrub({
      ...parts,
      corruption: () => engine.corruption,
      onFastPassEnded: () => this.#onFastPassEnded(),
      onError: (error) => this.#fail(error),
    });
    if (node.signal.aborted) return;
    node.signal.addEventListener("abort", () => this.#stop());
    this.#scrub.start();
  }

  /**
   * Runs a read or a backup when no corruption is known. If that work meets corruption, it runs
   * once more after a check of all pages. Rejects with `QUORATE_STATE_CORRUPT` after `timeoutMs` of
   * waiting.
   */
  async whenIntact<Value>(work: () => Value | Promise<Value>, bounds: CallOptions): Promise<Value> {
    const { clock } = this.#parts;
    let deadlineMs: number | undefined;
    for (let isFirst = true; ; isFirst = false) {
      while (this.#mustWait(isFirst ? "forRepair" : "forPass")) {
        deadlineMs ??= clock.now() + (bounds.timeoutMs ?? Infinity);
        await this.#wait(deadlineMs, bounds);
      }
      try {
        return await work();
      } catch (error) {
        if (!isFirst || !this.suspect(codeOf(error))) throw error;
      }
    }
  }

  /**
   * Checks all pages if an error with this code is a sign of corruption. Returns true if it does.
   */
  suspect(code: unknown): boolean {
    const { node, clock } = this.#parts;
    const isOfSqlite = isCorruptionReport(code) && clock.now() >= this.#trustedUntilMs;
    if (node.signal.aborted || !(isOfSqlite || code === "QUORATE_SNAPSHOT_CORRUPT")) return false;
    this.#scrub.hurry();
    return true;
  }

  /** Resolves when the check of `suspect` and its repairs have ended. Rejects if the node stops. */
  async untilChecked(): Promise<void> {
    while (this.#mustWait("forPass")) await this.#wait(Infinity, {});
  }

  /** Call it when the engine has suspended its SQL. Without a page, all pages are suspected. */
  onCorruption(pageNumber: number | undefined): void {
    const { node, engine } = this.#parts;
    // A received database may have replaced the corrupted files since the finding.
    if (node.signal.aborted || !engine.isSuspended) return;
    if (pageNumber === undefined) {
      this.#scrub.restart();
    } else {
      node.reportCondition(
        corruptionFound({ pageNumber, path: engine.corruption.pathOf(pageNumber) }),
      );
      // Corruption is rarely limited to one page.
      this.#scrub.hurry();
    }
    this.#hasPassFoundCorruption = true;
    if (!this.#isRepairing) this.#run().catch((error: unknown) => this.#fail(error));
  }

  async #run(): Promise<void> {
    const { node, engine, clock } = this.#parts;
    this.#isRepairing = true;
    // With a wrong checksum, an intact page would be overwritten and could never match.
    engine.corruption.verifyChecksums();
    this.#transferLeadershipAfter(TRANSFER_AFTER_MS);
    const beganMs = clock.now();
    let hopefulAtMs = beganMs;
    let lastPage = 0;
    while (engine.corruption.pages.size > 0 || this.#expectsMoreCorruption(clock.now() - beganMs)) {
      const pageNumbers = engine.corruption.pages.after(lastPage, pagesPerRequest(node));
      const [pageNumber] = pageNumbers;
      const fetched = pageNumber === undefined ? "obstructed" : await this.#fetch(pageNumbers);
      lastPage = pageNumbers.at(-1) ?? 0;
      if (fetched !== "fruitless" || pageNumber === undefined) hopefulAtMs = clock.now();
      else await this.#giveUpIfHopeless(pageNumber, clock.now() - hopefulAtMs);
      if (fetched !== "repaired") await this.#waiters.next(clock.now() + PAUSE_MS);
    }
    this.#finish();
  }

  /**
   * True while SQL must wait for the fast pass. After an old copy of the file was put back, reads
   * would see thousands of old pages. But one bad page must not stop a large database for minutes.
   */
  #expectsMoreCorruption(repairingMs: number): boolean {
    const { foundCount, isSuspected } = this.#parts.engine.corruption;
    return this.#scrub.isFast && (isSuspected || foundCount > 1 || repairingMs < SAMPLE_MS);
  }

  /** Lets SQL run again. */
  #finish(): void {
    const { node, engine, directory, checkpoint } = this.#parts;
    const count = engine.corruption.foundCount;
    engine.corruption.resume();
    this.#isRepairing = false;
    this.repairedPages += count;
    this.#cancelTransfer();
    if (count > 0) node.reportIncident(corruptionRepaired(count, directory));
    engine.observer?.onReplaced();
    engine.wake();
    this.#waiters.wake();
    checkpoint();
  }

  async #fetch(pageNumbers: readonly number[]): Promise<Fetched> {
    try {
      return await fetchPages(this.#parts, pageNumbers);
    } catch (error) {
      if (isShortage(error)) return "obstructed";
      throw error;
    }
  }

  async #giveUpIfHopeless(pageNumber: number, fruitlessMs: number): Promise<void> {
    const { node, engine } = this.#parts;
    const isAlone = peersOf(node).length === 0;
    if (!isAlone && fruitlessMs < GIVE_UP_MS) return;
    const page = { pageNumber, path: engine.corruption.pathOf(pageNumber) };
    // A node that has just started has not applied its log yet. On a full disk, it cannot.
    if (isAlone) await node.catchUp({ timeoutMs: GIVE_UP_MS }).catch(() => {});
    const salvaged = salvage(engine.pages);
    throw isAlone ? corruptedAlone(page, salvaged) : noCopy(page, GIVE_UP_MS, salvaged);
  }

  /** A corrupted leader blocks the SQL of the whole cluster. */
  #transferLeadershipAfter(waitMs: number): void {
    const { node, clock } = this.#parts;
    this.#cancelTransfer = clock.schedule(clock.now() + waitMs, () => {
      this.#transferLeadershipAfter(TRANSFER_EVERY_MS);
      if (node.raft.currentStatus().role !== "leader") return;
      // After a failure, the next timer tries again.
      node.raft.transferLeadership().catch(() => {});
    });
  }

  #mustWait(reason: "forRepair" | "forPass"): boolean {
    this.#parts.engine.noticeOutsideWrites();
    return this.#parts.engine.isSuspended || (reason === "forPass" && this.#scrub.isFast);
  }

  async #wait(deadlineMs: number, { signal, timeoutMs = Infinity }: CallOptions): Promise<void> {
    const { node, directory, clock } = this.#parts;
    if (node.signal.aborted) throw stopped(node.id, "none", node.signal.reason);
    if (clock.now() >= deadlineMs) throw notRepairedYet(directory, timeoutMs);
    await this.#waiters.next(deadlineMs, signal);
  }

  #onFastPassEnded(): void {
    const { clock, checkpoint } = this.#parts;
    if (!this.#hasPassFoundCorruption) this.#trustedUntilMs = clock.now() + TRUST_MS;
    this.#hasPassFoundCorruption = false;
    this.#waiters.wake();
    if (!this.#isRepairing) checkpoint();
  }

  #fail(cause: unknown): void {
    const { node, directory } = this.#parts;
    if (node.signal.aborted) return;
    node.raft.fail(isQuorateError(cause) ? cause : checkFailed(directory, cause));
  }

  #stop(): void {
    this.#scrub.stop();
    this.#cancelTransfer();
    this.#waiters.wake();
  }
}
