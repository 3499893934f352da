// The clients' record of the load: every acknowledged write with its result, and every write with
// an unknown outcome. `proof.ts` compares this record with the replicas.

import type { JsonValue } from "@quorate/counter";

/** A position in the replicated log. */
export type EntryId = { readonly index: number; readonly term: number };

/** A write that was sent, and whose outcome is not known yet. */
export type OpenWrite =
  | { readonly kind: "addition"; readonly counter: string }
  | { readonly kind: "set"; readonly key: string };

/** An acknowledged addition of 1. `value` is the value of the counter after the addition. */
type Addition = { readonly counter: string; readonly value: number };
type RegisterSet = { readonly key: string; readonly value: JsonValue; readonly revision: number };

/** The facts that a proof starts from. */
export type LedgerDetails = {
  readonly additions: readonly Addition[];
  readonly sets: readonly RegisterSet[];
  /** Writes that may or may not have taken effect. */
  readonly open: readonly OpenWrite[];
  /**
   * The error of each write that the cluster rejected. Every write of the load is valid, so a
   * rejection fails the proof.
   */
  readonly rejections: readonly string[];
};

type Period = { readonly fromMs: number; readonly toMs: number };

/** A period without acknowledgements, in milliseconds since 1970. */
type Pause = { readonly fromMs: number; readonly untilMs: number };

type CounterProgress = {
  /** The highest value that an addition has returned. */
  readonly highest: number;
  /** The values below `highest` that no addition has returned. */
  readonly missing: Set<number>;
  /** The time of the latest acknowledgement, in milliseconds since 1970. */
  readonly atMs: number;
};

/** Collects the writes that the workers report, and counts lost and duplicated additions. */
export class Ledger implements LedgerDetails {
  readonly additions: Addition[] = [];
  readonly sets: RegisterSet[] = [];
  readonly rejections: string[] = [];
  /** When acknowledgements arrived, ascending, in monotonic milliseconds. */
  readonly acknowledgedAtMs: number[] = [];
  readonly #open = new Set<OpenWrite>();
  readonly #counters = new Map<string, CounterProgress>();
  /**
   * The number of lost additions. If a counter returns the same value twice, it went back in
   * between, so an earlier addition was lost.
   */
  lost = 0;
  /** The time of the latest acknowledgement, in milliseconds since 1970. */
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

  /**
   * The number of duplicated additions: counter values that neither an acknowledged addition nor an
   * open addition can have produced.
   */
  get duplicated(): number {
    let sum = 0;
    for (const [name, { missing }] of this.#counters) {
      sum += Math.max(0, missing.size - openAdditions(this, name));
    }
    return sum;
  }

  /**
   * Returns the longest pause in the acknowledgements around an election. Both periods are in
   * milliseconds since 1970.
   *
   * Returns null if the load began after the election. Returns undefined until every counter has
   * been written again, because only then does `lost` include the losses of this election.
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

  /** Returns the number of acknowledgements since `sinceMs`, a value of `performance.now()`. */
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

/** Returns the number of additions to a counter that may or may not have taken effect. */
export function openAdditions({ open }: LedgerDetails, counter: string): number {
  return open.filter((write) => write.kind === "addition" && write.counter === counter).length;
}

/** Returns the length of the longest gap between acknowledgements that touches the window. */
export function largestGapMs(acknowledgedAtMs: readonly number[], window: Period): number {
  const { fromMs, toMs } = largestGap(acknowledgedAtMs, window);
  return toMs - fromMs;
}

/**
 * Returns the longest gap between consecutive acknowledgements that touches the window. If no
 * acknowledgement follows the window, the last gap ends where the window ends.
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
