// How every transport reports to its operator: frequent occurrences as few events, and texts from outside fit for a log.

import type { Clock } from "../clock.ts";
import { QuorateError } from "../errors.ts";
import * as shape from "../internal/shape.ts";

const intervalMs = 1000;
/** Unknown senders choose some of the kinds, so their number is bounded; further kinds are not counted. */
const maxKinds = 256;

/** Counts occurrences by kind, and reports them: the first ones soon, then at most once per second. */
export class ReportThrottle {
  readonly #clock: Clock;
  readonly #kinds: Map<string, { count: number; readonly report: (count: number) => void }> =
    new Map();
  #lastMs = -Infinity;
  #cancel: (() => void) | undefined;

  constructor(clock: Clock) {
    shape.checkArgument(shape.port("a clock", "now", "schedule"), "clock", clock);
    this.#clock = clock;
  }

  /** Calls `report` of the first occurrence of a kind with the number of occurrences since the last report. */
  add(kind: string, report: (count: number) => void): void {
    const known = this.#kinds.get(kind);
    if (known !== undefined) known.count += 1;
    else if (this.#kinds.size < maxKinds) this.#kinds.set(kind, { count: 1, report });
    this.#cancel ??= this.#clock.schedule(
      Math.max(this.#clock.now(), this.#lastMs + intervalMs),
      () => this.#flush(),
    );
  }

  /** Cancels the pending reports. */
  close(): void {
    this.#cancel?.();
    this.#kinds.clear();
  }

  #flush(): void {
    this.#cancel = undefined;
    this.#lastMs = this.#clock.now();
    const kinds = [...this.#kinds.values()];
    this.#kinds.clear();
    for (const { count, report } of kinds) report(count);
  }
}

/** Returns text from outside made fit for a log line: no control characters, not long. */
export function printable(text: string): string {
  shape.checkArgument(shape.string, "text", text);
  const clean = text.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, "?");
  return clean.length > 200 ? `${clean.slice(0, 200)}…` : clean;
}

/** The error of `start` for a transport that was started or closed before. `factory` names the function that makes one. */
export function alreadyStarted(factory: string): QuorateError {
  const hint = `Make a new one with ${factory} for every start.`;
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "This transport was started or closed before.",
    hint,
  });
}
