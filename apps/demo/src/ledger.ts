// The record of the load: every acknowledged write with its answer, and every write with an unknown outcome.

import type { JsonValue } from "@quorate/counter";

/** A position in the replicated log. */
export type LogPosition = { readonly index: number; readonly term: number };

/** A write that was sent and has no answer that settles it. */
export type OpenWrite =
  | { readonly kind: "addition"; readonly counter: string }
  | { readonly kind: "set"; readonly key: string };

/** An addition of 1, with the value that the cluster answered. */
type Addition = { readonly counter: string; readonly value: number };
type RegisterSet = { readonly key: string; readonly value: JsonValue; readonly revision: number };

/** The facts that a proof starts from. */
export type LedgerFacts = {
  readonly additions: readonly Addition[];
  readonly sets: readonly RegisterSet[];
  /** Writes that may or may not have taken effect. */
  readonly open: readonly OpenWrite[];
  /** Writes that the cluster refused although there was no reason to. */
  readonly refusals: readonly string[];
};

type Period = { readonly fromMs: number; readonly toMs: number };

/** A time without acknowledgements, in milliseconds since 1970. */
type Pause = { readonly fromMs: number; readonly untilMs: number };

/** Collects what the workers report. */
export class Ledger implements LedgerFacts {
  readonly additions: Addition[] = [];
  readonly sets: RegisterSet[] = [];
  readonly refusals: string[] = [];
  /** When acknowledgements arrived, ascending, in monotonic milliseconds. */
  readonly acknowledgedAtMs: number[] = [];
  readonly #open = new Set<OpenWrite>();
  /** For each counter: its highest answer, the lower values that no answer had, and the time of its latest answer. */
  readonly #counters = new Map<string, { highest: number; missing: Set<number>; atMs: number }>();
  /** Additions whose answer was given a second time, so the counter must have gone back. See `proof.ts`. */
  lost = 0;
  /** In milliseconds since 1970. */
  lastWriteAtMs: number | undefined;
  /** The highest log index of an acknowledged write. */
  lastIndex = 0;
  /** The highest term in which a write was acknowledged. */
  lastTerm = 0;

  get acknowledged(): number {
    return this.additions.length + this.sets.length;
  }

  get open(): readonly OpenWrite[] {
    return [...this.#open];
  }

  /** Values of counters that neither an acknowledged nor an open addition explains. */
  get duplicated(): number {
    let sum = 0;
    for (const [name, { missing }] of this.#counters)
      sum += Math.max(0, missing.size - openAdditions(this, name));
    return sum;
  }

  /**
   * Returns the longest pause around an election, whose period is in milliseconds since 1970; null if the load began later.
   * Undefined until every counter was written again: only then does `lost` cover the change of the leader.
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

  /** Acknowledgements since a moment. */
  acknowledgedSince(sinceMs: number): number {
    return (
      this.acknowledgedAtMs.length -
      1 -
      this.acknowledgedAtMs.findLastIndex((atMs) => atMs < sinceMs)
    );
  }

  sent(write: OpenWrite): void {
    this.#open.add(write);
  }

  added(write: OpenWrite, addition: Addition, position: LogPosition): void {
    this.additions.push(addition);
    const { counter, value } = addition;
    const { highest = 0, missing = new Set<number>() } = this.#counters.get(counter) ?? {};
    if (value <= highest && !missing.delete(value)) this.lost += 1;
    for (let skipped = highest + 1; skipped < value; skipped += 1) missing.add(skipped);
    this.#counters.set(counter, { highest: Math.max(highest, value), missing, atMs: Date.now() });
    this.#acknowledge(write, position);
  }

  wasSet(write: OpenWrite, set: RegisterSet, position: LogPosition): void {
    this.sets.push(set);
    this.#acknowledge(write, position);
  }

  refused(write: OpenWrite, reason: string): void {
    this.#open.delete(write);
    this.refusals.push(reason);
  }

  #acknowledge(write: OpenWrite, { index, term }: LogPosition): void {
    this.#open.delete(write);
    this.acknowledgedAtMs.push(performance.now());
    this.lastWriteAtMs = Date.now();
    this.lastIndex = Math.max(this.lastIndex, index);
    this.lastTerm = Math.max(this.lastTerm, term);
  }
}

/** Returns the number of additions to a counter that may or may not have taken effect. */
export function openAdditions({ open }: LedgerFacts, counter: string): number {
  return open.filter((write) => write.kind === "addition" && write.counter === counter).length;
}

/** The length of `largestGap`, in ms. */
export function largestGapMs(acknowledgedAtMs: readonly number[], window: Period): number {
  const { fromMs, toMs } = largestGap(acknowledgedAtMs, window);
  return toMs - fromMs;
}

/** The largest gap between consecutive acknowledgements that touches the window. Without a later one, it ends with the window. */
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
