// Tracks a *block*, a period during which the application thread is unresponsive, and decides when
// it has become a *hang*, meaning that it has lasted too long for the node to stay leader. The
// limit depends on what the thread is running:
//
//   Running       Limit            Reason
//   a read        1.5 s            reads survive a leadership transfer, so nothing is lost
//   a SQL write   its own limit    a leadership transfer discards the write
//   other code    `worker.hangMs`

import type { IncidentEvent } from "@quorate/contracts";
import type { Culprit } from "./hang-notices.ts";
import type { RunningWork } from "./long-work.ts";

export const READ_LIMIT_MS = 1500;
/**
 * How long a write must block the leader before we suspect it of hanging, even if it's still within
 * its time limit. A liveness probe or an operator may kill a blocked leader before that limit is
 * reached. If the write had already run for this long, the next leader delays the retry so that it
 * isn't immediately blocked by the same write.
 */
const SUSPECT_AFTER_MS = 20_000;

/** The node's state at a single watchdog tick. */
export type Sample = {
  /** Measured with `activeMs`, so that a pause of the whole process doesn't count as a block. */
  readonly atMs: number;
  readonly work: RunningWork | undefined;
  /** The current term, or undefined if this node isn't the leader. */
  readonly leadingTerm: number | undefined;
};

export class Block {
  /** Set once the block has exceeded its time limit. */
  isHang = false;
  culprit: Culprit | undefined;
  readonly #hangMs: number;
  readonly #first: Sample;
  #latest: Sample;
  /** Time spent in the current write. */
  #writeMs = 0;
  /**
   * Time spent on anything other than a long write. This includes an endless loop of short writes.
   */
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
      // Keep the culprit during a hang, because the discarded write's caller may be on this thread
      // and retry it once the block ends.
      if (!this.isHang) this.culprit = undefined;
    }
    // A write from an earlier term can never commit, so it doesn't get the longer time limit for
    // writes.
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
    // Enforce a minimum limit, so that a caller with a very short timeout can't trigger elections.
    const isOverdue = this.#writeMs >= Math.max(limitMs, READ_LIMIT_MS);
    if (isOverdue) this.isHang = true;
    const isSuspect = isOverdue || this.#writeMs >= SUSPECT_AFTER_MS;
    if (isSuspect && fingerprint !== undefined) this.culprit = { fingerprint, limitMs, isOverdue };
  }
}

const hints = {
  read: "add an index or read fewer rows, because a node can't serve other requests during a read",
  write:
    "split up the write, which blocks all other writes while it runs. It can only commit if it " +
    "finishes within its `timeoutMs` (or `statementHangMs`, with the better-sqlite3 driver)",
  command: "check the command for an infinite loop, or split its work across several calls",
  other: "break up the work that's blocking the event loop, or increase the `worker.hangMs` option",
};

type BlockDetails = Pick<Block, "durationMs" | "isHang"> & {
  readonly work: Pick<RunningWork, "kind" | "name"> | undefined;
};

/** Describes a blocked event loop. If `id` is undefined, the message refers to "this node". */
export function blockIncident(
  id: string | undefined,
  { work, durationMs, isHang }: BlockDetails,
): IncidentEvent {
  const cause = work === undefined ? "the application" : `a ${work.kind}`;
  const node = id === undefined ? "this node" : `node "${id}"`;
  const fact = `${cause} has blocked the event loop on ${node} for ${Math.round(durationMs)} ms`;
  const consequence = isHang ? ", so the node can't act as leader" : "";
  const name = work?.name === undefined ? "" : `: ${work.name}`;
  return {
    type: "incident",
    code: "QUORATE_SLOW",
    reason: "eventLoop",
    detail: fact + consequence + name,
    hint: hints[work?.kind ?? "other"],
  };
}
