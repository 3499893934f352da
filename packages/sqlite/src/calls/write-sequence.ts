// Keeps the order of a session's writes, without waiting for the commit of each. They would
// otherwise never share a commit. But a retry may overtake another one, for example after an
// election. So a write names its predecessor, and the leader skips it unless it has run that one.

import type { SequenceMark } from "../engine/requests.ts";
import type { Result } from "../sql/statement.ts";

/** Resolves with no results if the leader has skipped the write. */
type Send = (mark: SequenceMark) => Promise<readonly Result[]>;

class Write {
  /** Resolves when the write is sent again, or has ended. */
  readonly resent = Promise.withResolvers<void>();
  /** Resolves when this write and all earlier ones have ended. */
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
      // Waiting for the end of the predecessor would leave one write for each commit, for as long
      // as new writes arrive.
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
