// The notice that a worker sends to the other nodes while its application hangs, and its effect
// on them. Their applications respond to the notice, not their workers. It has three purposes:
//
// - A response proves that the node can lead. See watchdog.ts.
// - The receivers log the incident. The sender's application may never be able to do so.
// - The receivers do not run the write that blocks the sender. Its caller retries it, and every
//   node of a release sends the same migration. It would otherwise block each leader in turn.

import { type Clock, type IncidentEvent, QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { aboutOf, callTypes, jsonCall } from "../peer-calls.ts";

/** A write that no other leader may run. */
export type Culprit = { readonly fingerprint: number; readonly limitMs: number };

type Notice = Pick<IncidentEvent, "detail" | "hint"> & {
  readonly peer: NodeId;
  readonly culprit: Culprit | undefined;
};

/** A notice applies for this long. That covers the election after its sender was killed. */
const VALID_MS = 10_000;

const { number, object, optional, text } = schema;
const noticeSchema = object<Notice>({
  peer: text,
  detail: text,
  hint: text,
  culprit: optional(object<Culprit>({ fingerprint: number, limitMs: number })),
});

export function encodeNotice(notice: Notice): Uint8Array {
  return jsonCall(callTypes.hangNotice, notice);
}

/** The latest notice of each other node. */
export class HangNotices {
  readonly #clock: Clock;
  readonly #latest = new Map<NodeId, Notice & { readonly untilMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records a notice. Calls `onIncident` unless it repeats the previous notice of its sender. */
  receive(data: Uint8Array, onIncident: (incident: IncidentEvent) => void): void {
    // `aboutOf` validates the value.
    const notice = aboutOf(data, noticeSchema) as Notice | undefined;
    if (notice === undefined) return;
    const { peer, detail, hint } = notice;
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
   * Returns the error for a write that must not run, because it blocks another node.
   *
   * A call with a higher limit gets `QUORATE_BUSY`, which its node retries. So that call runs
   * once the write has proved to end.
   */
  rejectionOf(write: Culprit): QuorateError | undefined {
    if (this.#latest.size === 0) return undefined;
    this.#expire();
    for (const { culprit, detail } of this.#latest.values()) {
      if (culprit?.fingerprint !== write.fingerprint) continue;
      const mayRetry = write.limitMs > culprit.limitMs;
      return new QuorateError({
        code: mayRetry ? "QUORATE_BUSY" : "QUORATE_POISON_COMMAND",
        ...(mayRetry && { reason: "earlierLeader" }),
        message: `the same write took too long on an earlier leader (${detail})`,
        hint: "it had no effect. Correct or split the write, or give its call a higher timeoutMs",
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
