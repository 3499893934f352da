// Runs a leader whose disk, state machine and followers each misbehave as a test tells them to.

import { type Message, Raft, type RaftEvent, type RaftOptions } from "../../src/index.ts";
import { electByHand } from "./lone-server.ts";

/** How a follower behaves. A delay of Infinity means that it never responds. */
export type Follower = {
  appendMs?: number;
  heartbeatMs?: number;
  lagMs?: number;
  slowWriteMs?: number;
  unfitReason?: string;
  sendingBytes?: number;
};

type Script = Partial<RaftOptions> & { readonly voters?: number; readonly preferred?: string };

const STEP_MS = 10;

/** Node n1, which has just been elected. Its followers never take over, so every offer fails. */
export class ScriptedLeader {
  readonly raft: Raft;
  readonly followers: Record<string, Follower> = {};
  /** The leader's events, each with the time since its election. */
  readonly events: (RaftEvent & { readonly atMs: number })[] = [];
  readonly sent: Message[] = [];
  writeMs = 0;
  applyMs = 0;
  /** The size of the command that's proposed every 100 ms, or 0 for no commands. */
  commandBytes = 10;
  #now = 1000;
  #flush = { startsAt: 0, endsAt: 0 };
  #scheduled: { readonly at: number; readonly run: () => void }[] = [];

  constructor({ voters: count = 3, preferred, ...options }: Script = {}) {
    const voters = Array.from({ length: count }, (_, position) => `n${position + 1}`);
    const records = preferred === undefined ? [] : [{ id: preferred, priority: 1 }];
    const configuration = { voters, learners: [], records };
    const fixed = { id: "n1", configuration, random: () => 0.5, checkInvariants: true };
    this.raft = new Raft({ ...fixed, handsOverIfStalled: true, ...options });
    this.raft.tick(0);
    electByHand(this.raft, this.#now);
  }

  /** Changes the behaviour of every follower. */
  setFollowers(follower: Follower): void {
    for (const id of this.raft.status().configuration.voters) this.followers[id] = { ...follower };
  }

  /** Advances the clock, giving the leader a turn every `stepMs`. */
  run(ms: number, stepMs = STEP_MS): this {
    for (const end = this.#now + ms; this.#now < end;) {
      const isProposalDue = this.#now % 100 < stepMs && this.commandBytes > 0;
      if (isProposalDue) this.raft.propose(new Uint8Array(this.commandBytes));
      this.#perform();
      this.#now += stepMs;
      const due = this.#scheduled.filter(({ at }) => at <= this.#now);
      this.#scheduled = this.#scheduled.filter(({ at }) => at > this.#now);
      for (const { run } of due) run();
      this.raft.tick(this.#now);
    }
    this.#perform();
    return this;
  }

  eventsOf<Type extends RaftEvent["type"]>(type: Type) {
    return this.events.filter(
      (event): event is Extract<(typeof this.events)[number], { type: Type }> =>
        event.type === type,
    );
  }

  #perform(): void {
    const { write, committed, messages, events } = this.raft.ready(this.#now);
    this.events.push(...events.map((event) => ({ ...event, atMs: this.#now - 1000 })));
    if (write) this.#write(write.sequence);
    const last = committed.at(-1);
    if (last) this.#after(this.applyMs, () => this.raft.applied(last.index));
    this.sent.push(...messages);
    for (const message of messages) this.#respond(message);
  }

  /** Like a real store, this runs one flush at a time, and groups the writes that have to wait. */
  #write(sequence: number): void {
    if (this.#now > this.#flush.startsAt) {
      const startsAt = Math.max(this.#flush.endsAt, this.#now);
      this.#flush = { startsAt, endsAt: startsAt + this.writeMs };
    }
    this.#after(this.#flush.endsAt - this.#now, () => this.raft.persisted(sequence, this.#now));
  }

  #respond(request: Message): void {
    const { appendMs = 0, heartbeatMs = 0, ...fitness } = this.followers[request.to] ?? {};
    const header = { from: request.to, to: "n1", term: request.term };
    const send = (ms: number, message: Message) =>
      this.#after(ms, () => this.raft.step(message, this.#now));
    if (request.type === "heartbeatRequest") {
      send(heartbeatMs, { type: "heartbeatResponse", ...header, round: request.round, ...fitness });
    }
    if (request.type === "appendRequest") {
      const matchIndex = request.prevLogIndex + request.entries.length;
      send(appendMs, { type: "appendResponse", ...header, accepted: true, matchIndex });
    }
  }

  #after(ms: number, run: () => void): void {
    if (ms < Infinity) this.#scheduled.push({ at: this.#now + ms, run });
  }
}
