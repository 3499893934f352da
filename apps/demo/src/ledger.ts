// Records the workload from the clients' point of view: every acknowledged write with its result,
// and every write whose outcome is unknown. `proof.ts` checks the replicas against this record.

import type { JsonValue } from "@quorate/counter";

/** A position in the replicated log. */
export type EntryId = { readonly index: number; readonly term: number };

/** A write that has been sent but whose outcome isn't known yet. */
export type OpenWrite =
  | { readonly kind: "addition"; readonly counter: string }
  | { readonly kind: "set"; readonly key: string };

/** An acknowledged increment by 1. `value` is the counter's value after the increment. */
type Addition = { readonly counter: string; readonly value: number };
type RegisterSet = { readonly key: string; readonly value: JsonValue; readonly revision: number };

/** The recorded writes that the replicas are checked against. */
export type LedgerDetails = {
  readonly additions: readonly Addition[];
  readonly sets: readonly RegisterSet[];
  /** Writes that may or may not have taken effect. */
  readonly open: readonly OpenWrite[];
  /**
   * The error for each write that the cluster rejected. The workload only sends valid writes, so
   * any rejection fails the proof.
   */
  readonly rejections: readonly string[];
};

type Period = { readonly fromMs: number; readonly toMs: number };

/** A period during which no writes were acknowledged, in Unix milliseconds. */
type Pause = { readonly fromMs: number; readonly untilMs: number };

type CounterProgress = {
  /** The highest value returned by any increment. */
  readonly highest: number;
  /** Values below `highest` that no increment has returned. */
  readonly missing: Set<number>;
  /** When the most recent acknowledgement arrived, in Unix milliseconds. */
  readonly atMs: number;
};

/** Collects the writes reported by the workers, and counts lost and duplicated increments. */
export class Ledger implements LedgerDetails {
  readonly additions: Addition[] = [];
  readonly sets: RegisterSet[] = [];
  readonly rejections: string[] = [];
  /**
   * The arrival time of each acknowledgement, oldest first, in milliseconds on the monotonic clock.
   */
  readonly acknowledgedAtMs: number[] = [];
  readonly #open = new Set<OpenWrite>();
  readonly #counters = new Map<string, CounterProgress>();
  /**
   * The number of lost increments. If a counter returns the same value twice, it must have gone
   * backwards in between, which means that an earlier increment was lost.
   */
  lost = 0;
  /** When the most recent acknowledgement arrived, in Unix milliseconds. */
  lastWriteAtMs: number | undefined;
  /** The highest log index of any acknowledged write. */
  lastIndex = 0;
  /** The highest term in which a write was acknowledged. */
  lastTerm = 0;

  get acknowledged(): number {
    return this.additions.length + this.sets.length;
  }

  get open(): readonly OpenWrite[] {
    return [...this.#open];
  }

  /**
   * The number of duplicated increments, measured as counter values that can't be accounted for by
   * an acknowledged increment or one whose outcome is still unknown.
   */
  get duplicated(): number {
    let sum = 0;
    for (const [name, { missing }] of this.#counters) {
      sum += Math.max(0, missing.size - openAdditions(this, name));
    }
    return sum;
  }

  /**
   * Returns the longest pause in acknowledgements around an election. The argument and the result
   * are both in Unix milliseconds.
   *
   * Returns null if the workload started after the election. Returns undefined until every counter
   * has been written again, because until then `lost` may not include writes lost in this election.
   */
  pauseAround({ fromMs, toMs }: Period): Pause | null | undefined {
    const offsetMs = Date.now() - performance.now();
    const [firstMs = Infinity] = this.acknowledgedAtMs;
    if (firstMs + offsetMs >= toMs) return null;
    if ([...this.#counters.values()].some(({ atMs }) => atMs <= toMs)) return undefined;
    const window = { fromMs: Math.max(firstMs, fromMs - offsetMs), toMs: toMs - offsetMs };
    const gap = largestGap(this.acknowledgedAtMs, window);
    return { fromMs: gap.fromMs + offsetMs, untilMs: gap.toMs + offsetMs };
  }

  /** Returns the number of writes acknowledged since `sinceMs`, a `performance.now()` timestamp. */
  acknowledgedSince(sinceMs: number): number {
    const earlier = this.acknowledgedAtMs.findLastIndex((atMs) => atMs < sinceMs) + 1;
    return this.acknowledgedAtMs.length - earlier;
  }

  sent(write: OpenWrite): void {
    this.#open.add(write);
  }

  added(write: OpenWrite, addition: Addition, position: EntryId): void {
    this.additions.push(addition);
    const { counter, value } = addition;
    const { highest = 0, missing = new Set<number>() } = this.#counters.get(counter) ?? {};
    const fillsGap = missing.delete(value);
    if (value <= highest && !fillsGap) this.lost += 1;
    for (let skipped = highest + 1; skipped < value; skipped += 1) missing.add(skipped);
    this.#counters.set(counter, { highest: Math.max(highest, value), missing, atMs: Date.now() });
    this.#acknowledge(write, position);
  }

  wasSet(write: OpenWrite, set: RegisterSet, position: EntryId): void {
    this.sets.push(set);
    this.#acknowledge(write, position);
  }

  rejected(write: OpenWrite, reason: string): void {
    this.#open.delete(write);
    this.rejections.push(reason);
  }

  #acknowledge(write: OpenWrite, { index, term }: EntryId): void {
    this.#open.delete(write);
    this.acknowledgedAtMs.push(performance.now());
    this.lastWriteAtMs = Date.now();
    this.lastIndex = Math.max(this.lastIndex, index);
    this.lastTerm = Math.max(this.lastTerm, term);
  }
}

/** Returns how many of a counter's increments have an unknown outcome. */
export function openAdditions({ open }: LedgerDetails, counter: string): number {
  return open.filter((write) => write.kind === "addition" && write.counter === counter).length;
}

/** Returns the length of the longest gap between acknowledgements that overlaps the window. */
export function largestGapMs(acknowledgedAtMs: readonly number[], window: Period): number {
  const { fromMs, toMs } = largestGap(acknowledgedAtMs, window);
  return toMs - fromMs;
}

/**
 * Returns the longest gap between consecutive acknowledgements that overlaps the window. If nothing
 * was acknowledged after the window, the last gap is cut off at the end of the window.
 */
function largestGap(acknowledgedAtMs: readonly number[], window: Period): Period {
  const before = acknowledgedAtMs.findLast((atMs) => atMs <= window.fromMs) ?? window.fromMs;
  const after = acknowledgedAtMs.find((atMs) => atMs >= window.toMs) ?? window.toMs;
  const inside = acknowledgedAtMs.filter((atMs) => atMs > window.fromMs && atMs < window.toMs);
  const gaps = [...inside, after].map((toMs, each) => ({
    fromMs: inside[each - 1] ?? before,
    toMs,
  }));
  return gaps.reduce((largest, gap) =>
    gap.toMs - gap.fromMs > largest.toMs - largest.fromMs ? gap : largest,
  );
}
