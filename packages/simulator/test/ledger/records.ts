// The results that the callers of the ledger received, in order.
import { isDeepStrictEqual } from "node:util";
import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { rejectionOf } from "@quorate/state";
import type { JournalEntry, releases, Write } from "./releases.ts";

/** `step` orders all moments of a run. */
export type Moment = { readonly step: number; readonly trueMs: number };

/** The final outcome of a write. No retry may change it. */
export type Verdict =
  | { readonly type: "written"; readonly entry: JournalEntry }
  /** The command has seen the write `previous`, and has rejected or thrown. */
  | { readonly type: "rejected"; readonly previous: number | null }
  /** Quorate has rejected the call permanently. */
  | { readonly type: "failed"; readonly code: string };

export type WriteRecord = {
  readonly write: Write;
  readonly began: Moment;
  /** The attempts that have not ended with the outcome `none`. */
  possibleAttempts: number;
  end?: Moment & { readonly verdict: Verdict };
};

export type ReadRecord = {
  readonly account: string;
  readonly isStale: boolean;
  readonly last: number | null;
  readonly began: Moment;
  readonly end: Moment;
};

export class Records {
  readonly writes: WriteRecord[] = [];
  readonly reads: ReadRecord[] = [];
  /** How often each situation or error code occurred. */
  readonly counts: Record<string, number> = {};
  /**
   * Maps each poison error to the ID of one of the writes that failed with it. All the writes in a
   * batch fail with the same error object, so a rejected batch only has one entry here.
   */
  readonly poisoned = new Map<QuorateError, number>();
  #steps = 0;

  at(trueMs: number): Moment {
    this.#steps += 1;
    return { step: this.#steps, trueMs };
  }

  count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  /** Throws if the write has ended in another way before. */
  decide(record: WriteRecord, verdict: Verdict, trueMs: number): void {
    this.count(verdict.type);
    record.end ??= { ...this.at(trueMs), verdict };
    if (isDeepStrictEqual(record.end.verdict, verdict)) return;
    const both = [record.end.verdict, verdict].map((each) => JSON.stringify(each));
    throw new Error(`write ${record.write.id} has ended twice: ${both.join(" and ")}`);
  }

  /** Records the error of one attempt. Throws errors that are not Quorate's. */
  fail(record: WriteRecord, error: unknown, trueMs: number): void {
    if (!(error instanceof QuorateError)) throw error;
    this.count(fullCodeOf(error));
    this.count(`outcome ${error.outcome}`);
    if (error.code === "QUORATE_POISON_COMMAND") this.poisoned.set(error, record.write.id);
    if (error.outcome === "none") record.possibleAttempts -= 1;
    const thrown = /odd after write (\d+)/.exec(error.message)?.[1];
    const previous = rejectionOf<(typeof releases)[0]>(error)?.details.previous ?? thrown;
    if (previous !== undefined) {
      this.decide(record, { type: "rejected", previous: Number(previous) }, trueMs);
    } else if (error.code === "QUORATE_COMMAND_FAILED") {
      throw error;
    }
  }
}
