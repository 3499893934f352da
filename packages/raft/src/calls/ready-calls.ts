// Implements `RaftNode.ready`. Each call is effectively a linearizable read with no query, retried
// until it succeeds. Checking the status isn't enough, because it could name a leader that has
// already died.

import { QuorateError } from "@quorate/contracts";
import type { Ready } from "@quorate/core";
import type { CallOptions, NodeStatus } from "../api.ts";
import type { Loop } from "../loop/loop.ts";
import { Waiting } from "../loop/waiting.ts";
import { isInPlace, notInPlace } from "../members/changes/readiness.ts";

type Host = { currentStatus(): NodeStatus; explain(): string };

type Call = {
  readonly caller: Waiting<void>;
  /** The ID of the outstanding read, if the core has accepted one and not rejected it since. */
  readId?: number | undefined;
  /** The leader's commit index, set once a majority has confirmed the read. */
  index?: number | undefined;
};

export class ReadyCalls {
  readonly #loop: Loop;
  readonly #host: Host;
  readonly #calls = new Set<Call>();

  constructor(loop: Loop, host: Host) {
    this.#loop = loop;
    this.#host = host;
  }

  get size(): number {
    return this.#calls.size;
  }

  add({ timeoutMs = Number.POSITIVE_INFINITY, signal }: CallOptions): Promise<void> {
    const options = { timeoutMs, ...(signal && { signal }) };
    const caller = new Waiting<void>(this.#loop.clock.now(), options, "none");
    this.#loop.scheduleTurn();
    this.#calls.add({ caller });
    return caller.promise;
  }

  perform({ confirmedReads, rejectedReads }: Ready): void {
    for (const call of this.#calls) {
      const isOwn = ({ readId }: { readonly readId: number }) => readId === call.readId;
      call.index ??= confirmedReads.find(isOwn)?.index;
      if (call.index !== undefined) {
        if (this.#isReadyAt(call.index)) call.caller.resolve();
      } else if (call.readId === undefined || rejectedReads.some(isOwn)) {
        call.readId = this.#requestRead();
      }
    }
  }

  /** Rejects calls that have timed out, and removes any that have settled. */
  expire(nowMs: number): void {
    for (const call of this.#calls) {
      if (nowMs >= call.caller.deadlineMs) call.caller.reject(this.#timeout(call));
      if (call.caller.isSettled) this.#calls.delete(call);
    }
  }

  rejectAll(error: () => Error): void {
    for (const { caller } of this.#calls) caller.reject(error());
    this.#calls.clear();
  }

  #requestRead(): number | undefined {
    const result = this.#loop.raft.readIndex({ forward: true });
    if (!result.accepted) return undefined;
    this.#loop.scheduleTurn();
    return result.readId;
  }

  #isReadyAt(index: number): boolean {
    const status = this.#host.currentStatus();
    return status.leaderId !== undefined && status.lastApplied >= index && isInPlace(status);
  }

  #timeout({ caller, index }: Call): QuorateError {
    const { id } = this.#loop.raft.options;
    if (index !== undefined) return notInPlace(id);
    const message =
      `node "${id}" couldn't reach a leader within ` +
      `${caller.timeoutMs} ms: ${this.#host.explain()}`;
    const { conditions, isRemoved } = this.#host.currentStatus();
    const cause = conditions.find(({ rejectsWrites }) => rejectsWrites);
    // The explanation already mentions the removal, so set `isRemoved` to stop `withRemoval` from
    // repeating it.
    const details = isRemoved ? { isRemoved } : {};
    return new QuorateError({ code: "QUORATE_NO_LEADER", message, hint: cause?.hint, details });
  }
}
