// While its application is hung, a worker sends hang notices to the other nodes. This file defines
// the notices and how they're handled. They're answered by the receiver's application thread rather
// than its worker, and serve four purposes:
//
// - A response proves that the receiver is able to take over as leader. See watchdog.ts.
// - Receivers log the incident, which the hung application may never get to do.
// - Receivers refuse to run the write that's blocking the sender. Otherwise it would block each
//   leader in turn, because its caller retries it, and because every node on the same release
//   submits the same migration.
// - While a long write is within its time limit, receivers know that it's worth waiting for.

import { type Clock, type IncidentEvent, QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { aboutOf, callTypes, jsonCall } from "../peer-calls.ts";

/** Identifies a write that's blocking a node, so that other leaders can refuse to run it. */
export type Culprit = Write & {
  /**
   * True if the write has exceeded its time limit. If false, it's just slow and may still succeed.
   */
  readonly isOverdue: boolean;
};

type Write = { readonly fingerprint: number; readonly limitMs: number };

type Notice = Pick<IncidentEvent, "detail" | "hint"> & {
  readonly peer: NodeId;
  readonly culprit: Culprit | undefined;
  /** True if the sender is running a write that can still commit. */
  readonly isWithinLimit: boolean;
};

/**
 * How long a notice stays in effect. This is long enough to cover the election that follows if the
 * sender is killed.
 */
const VALID_MS = 10_000;

const { flag, number, object, optional, text } = schema;
const noticeSchema = object<Notice>({
  peer: text,
  detail: text,
  hint: text,
  culprit: optional(object<Culprit>({ fingerprint: number, limitMs: number, isOverdue: flag })),
  isWithinLimit: flag,
});

export function encodeNotice(notice: Notice): Uint8Array {
  return jsonCall(callTypes.hangNotice, notice);
}

/** Tracks the latest hang notice from each peer. */
export class HangNotices {
  /** When the leader last reported a long write that was within its time limit. */
  longWriteAtMs: number = -Infinity;
  readonly #clock: Clock;
  readonly #latest = new Map<NodeId, Notice & { readonly untilMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Records a notice and calls `onIncident`, unless the notice only repeats the sender's previous
   * one.
   */
  receive(data: Uint8Array, onIncident: (incident: IncidentEvent) => void): void {
    // The cast is safe because `aboutOf` validates the value against the schema.
    const notice = aboutOf(data, noticeSchema) as Notice | undefined;
    if (notice === undefined) return;
    const { peer, detail, hint } = notice;
    if (notice.isWithinLimit) this.longWriteAtMs = this.#clock.now();
    this.#expire();
    const isNew = this.#latest.get(peer)?.detail !== detail;
    this.#latest.set(peer, { ...notice, untilMs: this.#clock.now() + VALID_MS });
    if (!isNew) return;
    onIncident({
      type: "incident",
      code: "QUORATE_SLOW",
      reason: "eventLoop",
      detail,
      hint,
      peer,
    });
  }

  /**
   * Returns an error if an earlier attempt at this write is still blocking another node.
   *
   * While the earlier attempt is within its time limit, the error is `QUORATE_BUSY`, so the caller
   * retries until the attempt finishes or the blocked node goes away. Once the attempt has exceeded
   * its limit, the error is `QUORATE_POISON_COMMAND`. The exception is a write that's resent with a
   * higher limit, which still gets `QUORATE_BUSY` because it might succeed with more time.
   */
  rejectionOf(write: Write): QuorateError | undefined {
    if (this.#latest.size === 0) return undefined;
    this.#expire();
    for (const { culprit, detail } of this.#latest.values()) {
      if (culprit?.fingerprint !== write.fingerprint) continue;
      const mayRetry = !culprit.isOverdue || write.limitMs > culprit.limitMs;
      return new QuorateError({
        code: mayRetry ? "QUORATE_BUSY" : "QUORATE_POISON_COMMAND",
        ...(mayRetry && { reason: "earlierLeader" }),
        message: `the same write took too long on a previous leader (${detail})`,
        hint:
          "the write had no effect; fix it, split it up, or call it with a higher `timeoutMs` " +
          "(with the better-sqlite3 driver, increase the `statementHangMs` option)",
        details: { limitMs: culprit.limitMs },
      });
    }
    return undefined;
  }

  #expire(): void {
    const nowMs = this.#clock.now();
    for (const [peer, { untilMs }] of this.#latest) {
      if (untilMs <= nowMs) this.#latest.delete(peer);
    }
  }
}
