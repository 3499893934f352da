// Helpers for reporting transport events and errors without letting a remote sender flood the log
// or forge log lines.

import type { Clock } from "../clock.ts";
import { QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";

const intervalMs = 1000;
/**
 * Caps the number of distinct kinds, since some are derived from remote input and could otherwise
 * grow without limit. Once the cap is reached, new kinds aren't counted.
 */
const maxKinds = 256;

/**
 * Rate-limits reports of recurring events, such as dropped messages. Events are counted by kind and
 * reported at most once per second. If nothing was reported in the last second, the next event is
 * reported right away.
 */
export class ReportThrottle {
  readonly #clock: Clock;
  readonly #kinds: Map<string, { count: number; readonly report: (count: number) => void }> =
    new Map();
  #lastMs = -Infinity;
  #cancel: (() => void) | undefined;

  constructor(clock: Clock) {
    schema.checkArgument(schema.port("a clock", "now", "schedule"), "clock", clock);
    this.#clock = clock;
  }

  /**
   * Records one event. When the next report is due, the first `report` callback passed for each
   * kind is called with the number of events since the previous report.
   */
  add(kind: string, report: (count: number) => void): void {
    const known = this.#kinds.get(kind);
    if (known !== undefined) known.count += 1;
    else if (this.#kinds.size < maxKinds) this.#kinds.set(kind, { count: 1, report });
    if (this.#cancel !== undefined) return;
    const atMs = Math.max(this.#clock.now(), this.#lastMs + intervalMs);
    this.#cancel = this.#clock.schedule(atMs, () => this.#flush());
  }

  /** Cancels any pending reports. */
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

/**
 * Sanitizes an untrusted string for logging by replacing control characters with `?` and truncating
 * it to 200 characters.
 */
export function printable(text: string): string {
  schema.checkArgument(schema.string, "text", text);
  const clean = text.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, "?");
  return clean.length > 200 ? `${clean.slice(0, 200)}…` : clean;
}

/**
 * Creates the `QUORATE_CLOSED` error that `start` throws if the transport has already been started
 * or closed.
 *
 * @param factory The name of the transport's factory function, which is mentioned in the hint.
 */
export function alreadyStarted(factory: string): QuorateError {
  const hint =
    "Transports can't be reused. Create a new one with " +
    `\`${factory}\` each time you start a node.`;
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "This transport has already been started or closed.",
    hint,
    outcome: "none",
  });
}
