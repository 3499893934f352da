// The calls that an engine cannot run yet, for example because another caller has its write lock.
// They wait here in their order, so that the leader can run the calls of other engines.

import type { Engine } from "@quorate/contracts";
import { sizeOf, type Submission, SubmissionQueue } from "../submission.ts";

export class BlockedCalls {
  sizeBytes = 0;
  readonly #engines: readonly Engine[];
  /**
   * The attempts of each call, oldest call first.
   *
   * A follower repeats a call that waits for long, and then awaits only the latest attempt. If that
   * attempt had a place of its own, it could wait for the lock that the first attempt has taken.
   */
  readonly #attempts = new Map<unknown, Submission[]>();
  /** The remaining attempts of the call that has most recently left `#attempts`. */
  readonly #released = new SubmissionQueue();

  constructor(engines: readonly Engine[]) {
    this.#engines = engines;
  }

  /** The number of calls that wait. */
  get size(): number {
    return this.#attempts.size;
  }

  /** True if `take` has a call. */
  get canContinue(): boolean {
    if (this.#released.size > 0) return true;
    if (this.#attempts.size === 0) return false;
    const request = this.#attempts.values().next().value?.[0]?.request;
    return request?.type === "call" && !this.#engines[request.engine]?.isBlocked(request.body);
  }

  add(submission: Submission): void {
    const call = identityOf(submission);
    const earlier = this.#attempts.get(call) ?? [];
    this.#attempts.set(call, [...earlier, submission]);
    this.sizeBytes += sizeOf(submission);
  }

  /** Returns the oldest call, unless its engine still blocks it. */
  take(): Submission | undefined {
    if (!this.canContinue) return undefined;
    if (this.#released.size === 0) this.#releaseOldest();
    return this.#released.take();
  }

  takeAll(): Submission[] {
    const all = [...this.#released.takeAll(), ...[...this.#attempts.values()].flat()];
    this.#attempts.clear();
    this.sizeBytes = 0;
    return all;
  }

  #releaseOldest(): void {
    const [call, attempts = []] = this.#attempts.entries().next().value ?? [];
    this.#attempts.delete(call);
    for (const attempt of attempts) {
      this.sizeBytes -= sizeOf(attempt);
      this.#released.add(attempt);
    }
  }
}

function identityOf(submission: Submission): unknown {
  const { request } = submission;
  const numbered = request.type === "call" ? request.numbered : undefined;
  return numbered === undefined ? submission : `${numbered.session}/${numbered.sequence}`;
}
