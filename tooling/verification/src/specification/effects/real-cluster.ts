// Replays the steps of effects/cluster.qnt on real members, with this file standing in for Raft.
// Only the steps are taken from the specification, never its state. The clock doesn't advance.

import { type CommittedCommand, QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { decodeProposal } from "@quorate/node/fixtures";
import type { OpenedSession } from "@quorate/state/internal";
import { encodeBody, type Request, TABLES } from "@quorate/state/protocol";
import type { System } from "../comparison.ts";
import { RealMember } from "./real-member.ts";
import { type Attempt, describeName, SESSIONS, type State, type Step } from "./trace.ts";

export async function startCluster({ cluster }: State): Promise<System<State>> {
  const real = new RealCluster();
  await real.openSessions();
  for (const id of cluster.members.keys()) await real.restart(id, false);
  return real;
}

type Snapshot = { readonly chunks: readonly Uint8Array[]; readonly index: number };

class RealCluster implements System<State> {
  readonly #clock = new VirtualClock();
  readonly #members = new Map<string, RealMember>();
  /** Proposals that could still be appended to the log, keyed by name. */
  readonly #proposals = new Map<string, Uint8Array>();
  readonly #log: (CommittedCommand & { readonly name: string })[] = [];
  readonly #sessions = new Map<string, OpenedSession>();
  /** The log length that corresponds to the specification's initial state. */
  #initialLength = 0;
  #term = 0;

  /**
   * Uses a temporary leader in term 0 to open the sessions, because the specification assumes that
   * they're already open.
   */
  async openSessions(): Promise<void> {
    const leader = new RealMember(this.#clock, this.#proposals);
    leader.layer.setRole(this.#term);
    for (const _ of SESSIONS) leader.submit(0, { type: "openSession" });
    await this.#clock.run(0);
    // The leader proposes a batch after its barrier commits. That adds to the map during iteration,
    // so this loop picks up the batch too.
    for (const [name, entry] of this.#proposals) {
      for (const opened of decodeProposal(entry).batch?.results.opened ?? []) {
        this.#sessions.set(required(SESSIONS[opened.session - 1], "session"), opened);
      }
      this.#commit(name);
      await this.#applyNext(leader);
      await this.#clock.run(0);
    }
    leader.layer.setRole(undefined);
    this.#initialLength = this.#log.length;
  }

  async perform({ lastStep }: State): Promise<void> {
    for (const member of this.#members.values()) member.beginStep();
    await this.#begin(lastStep);
    // Give the leaders a chance to process their queued calls.
    await this.#clock.run(0);
  }

  view(): unknown {
    return Object.fromEntries([...this.#members].map(([id, member]) => [id, member.view()]));
  }

  async restart(id: string, hasSnapshot: boolean): Promise<void> {
    const member = new RealMember(this.#clock, this.#proposals);
    if (hasSnapshot) await this.#install(member, snapshotOf(this.#member(id)));
    else await member.layer.apply(this.#log.slice(0, this.#initialLength));
    this.#members.set(id, member);
  }

  #begin({ tag, value }: Step): void | Promise<void> {
    switch (tag) {
      case "Init":
        throw new Error("the Init step can only appear in the first state of a trace");
      case "Submit":
        return this.#member(value.member).submit(value.attempt.id, this.#request(value.attempt));
      case "Commit":
        return this.#commit(describeName(value));
      case "Fail":
        return this.#fail(this.#member(value.member), describeName(value.name), value.isRejected);
      case "Apply":
        return this.#applyNext(this.#member(value.member));
      case "Elect":
        this.#term += 1;
        return this.#member(value.member).layer.setRole(this.#term);
      case "StepDown":
        return this.#member(value.member).layer.setRole(undefined);
      case "Restart":
        return this.restart(value.member, value.hasSnapshot);
      case "Install":
        return this.#install(this.#member(value.member), snapshotOf(this.#member(value.source)));
    }
  }

  #request({ call, acknowledged }: Attempt): Request {
    const { session, secret } = required(this.#sessions.get(call.session), "session");
    const { tag, value } = call.command;
    const body = encodeBody({ path: `app.${tag}`, input: tag === "Missing" ? undefined : value });
    const requestId = { session, secret, sequence: call.number, acknowledgedBelow: acknowledged };
    return { type: "call", engine: TABLES, body, requestId };
  }

  #commit(name: string): void {
    const data = required(this.#proposals.get(name), `proposal ${name}`);
    this.#proposals.delete(name);
    this.#log.push({ index: this.#log.length + 1, term: this.#term, data, name });
  }

  #fail(member: RealMember, name: string, isRejected: boolean): void {
    const result = required(member.awaited.get(name), `awaited proposal ${name}`);
    member.awaited.delete(name);
    if (isRejected) this.#proposals.delete(name);
    const code = isRejected ? "QUORATE_BUSY" : "QUORATE_PROPOSAL_TIMEOUT";
    result.reject(new QuorateError({ code, message: `proposal ${name} failed` }));
  }

  /** Applies the next entry. As in Raft, a proposal resolves once its proposer has applied it. */
  async #applyNext(member: RealMember): Promise<void> {
    const entry = required(this.#log[member.layer.lastIndex], "next entry");
    await member.layer.apply([entry]);
    member.awaited.get(entry.name)?.resolve();
    member.awaited.delete(entry.name);
  }

  async #install(member: RealMember, { chunks, index }: Snapshot): Promise<void> {
    const { term } = required(this.#log[index - 1], `entry ${index}`);
    await member.layer.restore(ReadableStream.from(chunks), { index, term });
  }

  #member(id: string): RealMember {
    return required(this.#members.get(id), `member "${id}"`);
  }
}

function snapshotOf({ layer }: RealMember): Snapshot {
  // Copy each chunk, because its buffer may be reused for the next one.
  const chunks = Array.from(layer.snapshot(), (chunk) => chunk.slice());
  return { chunks, index: layer.lastIndex };
}

function required<Value>(value: Value | undefined, name: string): Value {
  if (value === undefined) throw new Error(`${name} doesn't exist in the real cluster`);
  return value;
}
