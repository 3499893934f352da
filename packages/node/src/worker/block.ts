// One period in which the application's thread does not respond, and the rule for when it has
// lasted too long for a leader.
//
//   The thread runs   Limit            Reason
//   a read            1.5 s            the read continues after a transfer, so nothing is lost
//   a write of SQL    its own limit    a transfer discards the write
//   other code        `worker.hangMs`

import type { IncidentEvent } from "@quorate/contracts";
import type { Culprit } from "./hang-notices.ts";
import type { RunningWork } from "./long-work.ts";

export const READ_LIMIT_MS = 1500;
/**
 * A liveness probe or an operator may kill a blocked leader before the limit of its write. After
 * this time, the write counts as the cause of such a loss.
 */
const SUSPECT_AFTER_MS = 20_000;

/** The state of the node at one tick of the watchdog. */
export type Sample = {
  /** Counts `activeMs`, because a pause of the whole process is no block. */
  readonly atMs: number;
  readonly work: RunningWork | undefined;
  /** Undefined unless the node leads. */
  readonly leadingTerm: number | undefined;
};

export class Block {
  /** True from the moment at which the block exceeds its limit. */
  isHang = false;
  culprit: Culprit | undefined;
  readonly #hangMs: number;
  readonly #first: Sample;
  #latest: Sample;
  /** The time in the running write. */
  #writeMs = 0;
  /** The time outside of writes. An endless loop of short writes counts here too. */
  #otherMs = 0;

  constructor(first: Sample, hangMs: number) {
    this.#first = first;
    this.#latest = first;
    this.#hangMs = hangMs;
  }

  get durationMs(): number {
    return this.#latest.atMs - this.#first.atMs;
  }

  get isLongWrite(): boolean {
    return this.#writeMs >= Math.min(this.#hangMs, SUSPECT_AFTER_MS);
  }

  get work(): RunningWork | undefined {
    return this.#latest.work;
  }

  extend(sample: Sample): void {
    const { work, leadingTerm } = sample;
    const passedMs = sample.atMs - this.#latest.atMs;
    const isSameWork = work?.serial === this.#latest.work?.serial;
    this.#latest = sample;
    if (!isSameWork) {
      this.#writeMs = 0;
      // The caller of a discarded write may be on this thread, and retry it after the block.
      if (!this.isHang) this.culprit = undefined;
    }
    // The write of an earlier term cannot commit, so no leader must wait for it.
    const canCommit = leadingTerm !== undefined && leadingTerm === this.#first.leadingTerm;
    if (work?.kind === "write" && isSameWork && canCommit) {
      this.#extendWrite(work, passedMs);
      return;
    }
    this.#otherMs += passedMs;
    const limitMs = work?.kind === "read" ? Math.min(READ_LIMIT_MS, this.#hangMs) : this.#hangMs;
    if (this.#otherMs >= limitMs) this.isHang = true;
  }

  #extendWrite({ limitMs, fingerprint }: RunningWork & { kind: "write" }, passedMs: number): void {
    this.#writeMs += passedMs;
    // A caller with a very short timeout must not cause elections.
    const isOverdue = this.#writeMs >= Math.max(limitMs, READ_LIMIT_MS);
    if (isOverdue) this.isHang = true;
    const isSuspect = isOverdue || this.#writeMs >= SUSPECT_AFTER_MS;
    if (isSuspect && fingerprint !== undefined) this.culprit = { fingerprint, limitMs };
  }
}

const hints = {
  read: "add an index or read fewer rows: a node serves no other request during a read",
  write:
    "split the write, or give its call a timeoutMs that suffices: all other writes wait for it",
  command: "look for an endless loop in the command, or split its work into several calls",
  other: "split the work that blocks the event loop, or raise the option worker.hangMs",
};

type BlockDetails = Pick<Block, "durationMs" | "isHang"> & {
  readonly work: Pick<RunningWork, "kind" | "name"> | undefined;
};

export function blockIncident(
  id: string,
  { work, durationMs, isHang }: BlockDetails,
): IncidentEvent {
  const cause = work === undefined ? "the application" : `a ${work.kind}`;
  const fact = `${cause} has blocked the thread of ${id} for ${Math.round(durationMs)} ms`;
  const consequence = isHang ? `, so ${id} must not lead` : "";
  const name = work?.name === undefined ? "" : `: ${work.name}`;
  return {
    type: "incident",
    code: "QUORATE_SLOW",
    reason: "eventLoop",
    detail: fact + consequence + name,
    hint: hints[work?.kind ?? "other"],
  };
}
