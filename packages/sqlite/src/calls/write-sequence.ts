// Pipelines a session's writes while keeping them in order. If each write waited for the previous
// one to commit, they could never be batched into one commit. However, retries can reorder writes,
// for example after an election. Each write therefore identifies its predecessor, and the leader
// skips the write if it hasn't run that predecessor.

import type { SequenceMark } from "../engine/requests.ts";
import type { Result } from "../sql/statement.ts";

/** Sends a write. Resolves with an empty array if the leader skipped it. */
type Send = (mark: SequenceMark) => Promise<readonly Result[]>;

class Write {
  /** Resolves when the write is resent or finishes. */
  readonly resent = Promise.withResolvers<void>();
  /** Resolves when this write and all earlier ones have finished. */
  readonly ended = Promise.withResolvers<void>();
  hasEnded = false;

  end(): void {
    this.hasEnded = true;
    this.resent.resolve();
    this.ended.resolve();
  }
}

export class WriteSequence {
  readonly #id: string;
  #count = 0;
  #last: Write | undefined;

  constructor(id: string) {
    this.#id = id;
  }

  async run(send: Send): Promise<readonly Result[]> {
    const previous = this.#last;
    const own = new Write();
    this.#last = own;
    this.#count += 1;
    const number = this.#count;
    const attempt = () => send({ id: this.#id, number, follows: previous?.hasEnded === false });
    try {
      const first = await attempt();
      if (first.length > 0) return first;
      // Only wait for the previous write to be resent, not to finish. Otherwise we'd be stuck at
      // one write per commit for as long as new writes keep arriving.
      await previous?.resent.promise;
      own.resent.resolve();
      const second = await attempt();
      if (second.length > 0) return second;
      await previous?.ended.promise;
      return await attempt();
    } finally {
      if (previous?.hasEnded === false) void previous.ended.promise.then(() => own.end());
      else own.end();
    }
  }
}
