// Tells a passing refusal, such as an expired token, from an object that will stay unreadable, such
// as one in cold storage. The errors look the same, so the only difference is how long they last.

import { type Clock, codeOf, reasonOf } from "@quorate/contracts";
import { isWrongKey } from "../encryption/wrong-key.ts";

/** How long to retry a download that a safety check can't do without. */
export const REFUSAL_PATIENCE_MS = 30_000;

/** An object from a newer release that has since been rolled back is just as unreadable. */
export function isRefusal(error: unknown): boolean {
  if (isWrongKey(error)) return false;
  return reasonOf(error) === "denied" || codeOf(error) === "QUORATE_VERSION_MISMATCH";
}

export class Refusals {
  readonly #clock: Clock;
  readonly #sinceMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records a refusal, and returns how long the object has been refused for. */
  onRefused(key: string): number {
    const nowMs = this.#clock.now();
    return nowMs - this.#sinceMs.getOrInsert(key, nowMs);
  }

  onRead(key: string): void {
    this.#sinceMs.delete(key);
  }
}
