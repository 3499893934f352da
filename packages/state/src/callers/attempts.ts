// The attempts of one call under one identity, which is a sequence number or a key. Nodes and
// clients both derive the `outcome` of their errors from this record.
//
// An attempt may take effect from the moment at which it begins. Only a proof removes that doubt:
// an error with the outcome `none`, or `ruleOut`. So if the end of an attempt is never reported,
// the outcome is `unknown`, which is always true.

import type { Outcome, QuorateError } from "@quorate/contracts";
import type { PoisonMarks } from "../protocol/request.ts";

export class Attempts<Attempt> {
  /** 1 if the call comes from a bundle that has already lost a leader. */
  readonly #lostBefore: number;
  #open: Attempt[] = [];
  /** True if an attempt has ended, and may have taken effect. */
  #hasUndecided = false;
  /** The number of attempts that a node may have received, and that ended without a response. */
  #lost = 0;
  /** True if the latest failed attempt has run on a leader that could not commit it. */
  #wasDropped = false;
  #clearedStarts = 0;

  /** `isRetry` is true if the call was part of a bundle that got no response. */
  constructor(isRetry = false) {
    this.#lostBefore = Number(isRetry);
  }

  /** The attempts that have not ended, oldest first. */
  get open(): readonly Attempt[] {
    return this.#open;
  }

  /** `none` only if each attempt is proved to have no effect. */
  get outcome(): Outcome {
    return this.#open.length === 0 && !this.#hasUndecided ? "none" : "unknown";
  }

  /** The marks for the next attempt, which show whether the call may have stopped a leader. */
  get history(): Required<PoisonMarks> {
    const clearedStarts = this.#clearedStarts;
    const withoutResponse = this.#lostBefore + this.#lost + this.#open.length;
    const isRetry =
      withoutResponse > 0 || this.#hasUndecided || this.#wasDropped || clearedStarts > 0;
    return { isRetry, wasLostTwice: withoutResponse >= 2, clearedStarts };
  }

  /** Call it before the attempt is handed to anything that could run it. */
  begin(attempt: Attempt): void {
    // Most calls have one attempt, and `push` would reserve room for 17 elements.
    this.#open = this.#open.length === 0 ? [attempt] : [...this.#open, attempt];
  }

  /** Ends an attempt that a leader has rejected, or that was taken back before it could run. */
  ruleOut(attempt: Attempt): void {
    this.#end(attempt);
  }

  /** Ends an attempt to which a node has responded with an error. */
  onFailure(attempt: Attempt, { code, outcome, details }: QuorateError): void {
    if (!this.#end(attempt)) return;
    if (outcome !== "none") this.#hasUndecided = true;
    this.#wasDropped = code === "QUORATE_PROPOSAL_DROPPED";
    const { clearedStarts } = details;
    const isCount = typeof clearedStarts === "number" && Number.isSafeInteger(clearedStarts);
    if (isCount) this.#clearedStarts = Math.max(this.#clearedStarts, clearedStarts);
  }

  /** Ends an attempt without a response. With the outcome `none`, it has reached no node. */
  onLost(attempt: Attempt, { outcome }: QuorateError): void {
    if (!this.#end(attempt) || outcome === "none") return;
    this.#hasUndecided = true;
    this.#lost += 1;
  }

  /**
   * Forgets all attempts. Call it only if the call is over, or if no attempt under its present
   * identity can take effect.
   */
  reset(): void {
    // The array is emptied in place. A discarded array in V8's old generation would keep its
    // attempts, and so their call, in memory.
    while (this.#open.length > 0) this.#open.pop();
    this.#hasUndecided = false;
    this.#lost = 0;
    this.#wasDropped = false;
    this.#clearedStarts = 0;
  }

  /** Returns false if the attempt has ended before. */
  #end(attempt: Attempt): boolean {
    const position = this.#open.indexOf(attempt);
    if (position === -1) return false;
    this.#open.splice(position, 1);
    return true;
  }
}
