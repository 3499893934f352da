// The replicated service that runs on each node. It submits client calls to the Raft core, applies
// committed entries, and responds to each call once its result is known.
import type { EntryId, NodeId, Raft, Ready } from "@quorate/core";
import type { Call, Result } from "./call.ts";
import type { Snapshot } from "./disk.ts";
import { apply, commandOf, encode, type State } from "./state-machine.ts";

export class Service {
  state: State;
  appliedIndex: number;
  readonly #raft: Raft;
  readonly #writes = new Map<Call, EntryId>();
  readonly #unconfirmedReads = new Map<number, Call>();
  /** Maps each confirmed read to the index that must be applied before it can be served. */
  readonly #confirmedReads = new Map<Call, number>();

  constructor(raft: Raft, snapshot: Snapshot) {
    this.#raft = raft;
    this.state = snapshot.state;
    this.appliedIndex = snapshot.index;
  }

  accept(call: Call): void {
    const { request } = call;
    if (request.kind === "stale read") {
      call.result = this.#currentValue();
    } else if (request.kind === "read") {
      const read = this.#raft.readIndex({ forward: true });
      if (read.accepted) this.#unconfirmedReads.set(read.readId, call);
      else call.result = redirectTo(read.leaderId);
    } else {
      const { operator, operand } = request;
      const proposal = this.#raft.propose(encode({ callId: call.id, operator, operand }));
      if (proposal.accepted) this.#writes.set(call, proposal);
      else call.result = redirectTo(proposal.leaderId);
    }
  }

  onReady({ committed, confirmedReads, rejectedReads }: Ready): void {
    for (const entry of committed) {
      const command = commandOf(entry);
      if (command !== undefined) this.state = apply(this.state, command);
      this.appliedIndex = entry.index;
    }
    this.#raft.applied(this.appliedIndex);
    for (const { readId, index } of confirmedReads) {
      const call = this.#takeRead(readId);
      if (call !== undefined) this.#confirmedReads.set(call, index);
    }
    for (const { readId } of rejectedReads) {
      const call = this.#takeRead(readId);
      if (call !== undefined) call.result = { kind: "no leader" };
    }
    this.#completeWrites();
    this.#serveReads();
  }

  restore(snapshot: Snapshot): void {
    this.state = snapshot.state;
    this.appliedIndex = snapshot.index;
  }

  #takeRead(readId: number): Call | undefined {
    const call = this.#unconfirmedReads.get(readId);
    this.#unconfirmedReads.delete(readId);
    return call;
  }

  #completeWrites(): void {
    for (const [call, proposal] of this.#writes) {
      // The outcome isn't known until this index is applied, because a later leader could still
      // either commit or overwrite the entry.
      if (proposal.index > this.appliedIndex) continue;
      this.#writes.delete(call);
      const x = this.state.results[call.id];
      if (x === undefined) call.result = { kind: "lost" };
      else call.result = { kind: "ok", x, index: proposal.index };
    }
  }

  #serveReads(): void {
    for (const [call, index] of this.#confirmedReads) {
      if (index > this.appliedIndex) continue;
      this.#confirmedReads.delete(call);
      call.result = this.#currentValue();
    }
  }

  #currentValue(): Result {
    return { kind: "ok", x: this.state.x, index: this.appliedIndex };
  }
}

function redirectTo(leaderId: NodeId | undefined): Result {
  return leaderId === undefined ? { kind: "no leader" } : { kind: "redirected", leaderId };
}
