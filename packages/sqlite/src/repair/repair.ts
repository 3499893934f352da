// Repairs corrupted pages using copies from other nodes. This is the entry point for the directory.
//
//   corruption.ts       tracks corrupted pages and overwrites them
//   scrub.ts            scans for corruption in the background
//   outside-writes.ts   detects writes by other programs
//   salvage.ts          exports the intact data if repair is impossible
//   fetch.ts            runs one round of requests to peers
//   page-request.ts     defines the wire format for those requests
//
// A node with a corrupted page stops running SQL, but it still votes and applies log entries.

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
   * Requests a checkpoint. This is needed because the database file may still hold an old,
   * corrupted version of a repaired page.
   */
  readonly checkpoint: () => void;
};

const PAUSE_MS = 200;
/** How long SQL stays suspended to give the fast scrub a chance to find a second corrupted page. */
const SAMPLE_MS = 400;
/**
 * How long a leader with corrupted pages waits before transferring leadership. It then retries
 * every `TRANSFER_EVERY_MS`.
 */
const TRANSFER_AFTER_MS = 1000;
const TRANSFER_EVERY_MS = 5000;
/** The node shuts down if, for this long, every peer responds but none has a usable copy. */
const GIVE_UP_MS = 60_000;
/**
 * After a fast scrub finds nothing, SQLite errors won't trigger another one for this long. A
 * database can be malformed even though its checksums all match, for example if it was already
 * malformed when it was imported.
 */
const TRUST_MS = 60_000;

export class Repair {
  /** The number of pages repaired since the process started. */
  repairedPages = 0;
  readonly #parts: Parts;
  readonly #scrub: Scrub;
  readonly #waiters: Waiters;
  #isRepairing = false;
  #hasPassFoundCorruption = false;
  #trustedUntilMs = -Infinity;
  #cancelTransfer = (): void => {};

  /** Starts the background scrub, which runs until the node stops. */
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
   * Runs a read or a backup once there's no known corruption. If the work runs into corruption,
   * it's retried once after every page has been checked. Rejects with `QUORATE_STATE_CORRUPT` if it
   * has to wait longer than `timeoutMs`.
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

  /** If the error code suggests corruption, starts checking every page and returns true. */
  suspect(code: unknown): boolean {
    const { node, clock } = this.#parts;
    const isOfSqlite = isCorruptionReport(code) && clock.now() >= this.#trustedUntilMs;
    if (node.signal.aborted || !(isOfSqlite || code === "QUORATE_SNAPSHOT_CORRUPT")) return false;
    this.#scrub.startFastPass();
    return true;
  }

  /**
   * Resolves once the check started by `suspect` and any resulting repairs have finished. Rejects
   * if the node stops.
   */
  async untilChecked(): Promise<void> {
    while (this.#mustWait("forPass")) await this.#wait(Infinity, {});
  }

  /**
   * Starts a repair after the engine has suspended SQL. If `pageNumber` is undefined, every page is
   * treated as suspect.
   */
  onCorruption(pageNumber: number | undefined): void {
    const { node, engine } = this.#parts;
    // A snapshot from the leader may have replaced the files since the corruption was found.
    if (node.signal.aborted || !engine.isSuspended) return;
    if (pageNumber === undefined) {
      this.#scrub.restart();
    } else {
      node.reportCondition(
        corruptionFound({ pageNumber, path: engine.corruption.pathOf(pageNumber) }),
      );
      // Check the rest of the file too, since corruption is rarely limited to one page.
      this.#scrub.startFastPass();
    }
    this.#hasPassFoundCorruption = true;
    if (!this.#isRepairing) this.#run().catch((error: unknown) => this.#fail(error));
  }

  async #run(): Promise<void> {
    const { node, engine, clock } = this.#parts;
    this.#isRepairing = true;
    // Verify the checksums first. If one were wrong, we'd overwrite an intact page and it would
    // still never match.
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
   * Returns true if SQL should stay suspended while the fast scrub runs. If someone has restored an
   * old copy of the file, reads could otherwise return thousands of stale pages. On the other hand,
   * a single bad page shouldn't take a large database offline for minutes.
   */
  #expectsMoreCorruption(repairingMs: number): boolean {
    const { foundCount, isSuspected } = this.#parts.engine.corruption;
    return this.#scrub.isFast && (isSuspected || foundCount > 1 || repairingMs < SAMPLE_MS);
  }

  /** Completes the repair and resumes SQL. */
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
    // Try to apply the log before salvaging, since a node that has just started won't have done so
    // yet. Errors are ignored because catching up is impossible on a full disk.
    if (isAlone) await node.catchUp({ timeoutMs: GIVE_UP_MS }).catch(() => {});
    const salvaged = await salvage(engine.pages);
    throw isAlone ? corruptedAlone(page, salvaged) : noCopy(page, GIVE_UP_MS, salvaged);
  }

  /**
   * Schedules a leadership transfer, because a leader with corrupted pages blocks SQL for the whole
   * cluster.
   */
  #transferLeadershipAfter(waitMs: number): void {
    const { node, clock } = this.#parts;
    this.#cancelTransfer = clock.schedule(clock.now() + waitMs, () => {
      this.#transferLeadershipAfter(TRANSFER_EVERY_MS);
      if (node.raft.currentStatus().role !== "leader") return;
      // If the transfer fails, the next timer will retry it.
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
