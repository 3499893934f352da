// Helpers for the events and errors of transports. They keep a remote sender from flooding the log
// or forging its lines.

import type { Clock } from "../clock.ts";
import { QuorateError } from "../errors.ts";
import * as schema from "./schema.ts";

const intervalMs = 1000;
/**
 * Remote senders determine some of the kinds, so their number is bounded. Occurrences of further
 * kinds are not counted.
 */
const maxKinds = 256;

/**
 * Counts occurrences by kind, such as dropped messages, and reports the counts at most once a
 * second. After a quiet second, the first report follows without delay.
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
   * Counts one occurrence. The next report calls one `report` for each kind, namely the first that
   * was passed, with the number of occurrences since the previous report.
   */
  add(kind: string, report: (count: number) => void): void {
    const known = this.#kinds.get(kind);
    if (known !== undefined) known.count += 1;
    else if (this.#kinds.size < maxKinds) this.#kinds.set(kind, { count: 1, report });
    if (this.#cancel !== undefined) return;
    const atMs = Math.max(this.#clock.now(), this.#lastMs + intervalMs);
    this.#cancel = this.#clock.schedule(atMs, () => this.#flush());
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

/**
 * Makes a string from a remote sender safe for a log line. Replaces control characters with `?`,
 * and truncates the string after 200 characters.
 */
export function printable(text: string): string {
  schema.checkArgument(schema.string, "text", text);
  const clean = text.replaceAll(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, "?");
  return clean.length > 200 ? `${clean.slice(0, 200)}…` : clean;
}

/**
 * Creates `QUORATE_CLOSED`, for `start` on a transport that was started or closed before.
 *
 * @param factory The name of the function that creates the transport, for the hint.
 */
export function alreadyStarted(factory: string): QuorateError {
  const hint = `Create a new transport with ${factory} for every start.`;
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "This transport was started or closed before.",
    hint,
    outcome: "none",
  });
}
