// The call layer on a log that a test controls: each proposal waits until the test commits or
// rejects it.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import {
  type Call,
  defineState,
  type Engine,
  rejection,
  type State,
  type StateLimits,
  table,
} from "@quorate/state";
import { CallerSession, resolveLimits, TableEngine } from "@quorate/state/internal";
import {
  type CallIdentity,
  type CallResult,
  decodeCompletion,
  encodeBody,
  type Request,
  resultOf,
  TABLES,
} from "@quorate/state/protocol";
import { seededRandom } from "@quorate/testkit/random";
import { CallLayer } from "../../src/calls/call-layer.ts";
import type { TimeLimit } from "../../src/calls/poison-guard/time-limit.ts";

const numbers = table<number>("numbers");
const texts = table<string>("texts");

export const bank = defineState({
  tables: { numbers, texts },
  commands: {
    add(tables, by: number) {
      const value = (tables.numbers.get("n") ?? 0) + by;
      if (value < 0) return rejection("NEGATIVE");
      tables.numbers.set("n", value);
      return value;
    },
    write: (tables, length: number) => tables.texts.set("text", "x".repeat(length)),
    expire: (tables, ttlMs: number) => tables.numbers.set("n", 1, { ttlMs }),
    context(tables, _input: undefined, context) {
      tables.texts.set("context", "read");
      return { ...context };
    },
  },
  queries: {
    get: (tables) => tables.numbers.get("n"),
    length: (tables) => tables.texts.get("text")?.length,
  },
});

export function add(by: number): Call {
  return { path: "bank.add", input: by };
}

/** The result or the error of a request. It is empty while the request is in flight. */
export type Attempt = { result?: CallResult; error?: QuorateError };

export type Proposal = {
  readonly data: Uint8Array;
  readonly term: number;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
};

type MemberOptions = {
  readonly state?: State;
  readonly limits?: Partial<StateLimits>;
  readonly timeLimit?: TimeLimit;
  readonly moreEngines?: readonly Engine[];
};

export class ScriptedLog {
  readonly clock = new VirtualClock();
  readonly members: Member[] = [];
  /** The proposals that are neither committed nor rejected, oldest first. */
  readonly proposals: Proposal[] = [];
  readonly entries: { index: number; term: number; data: Uint8Array }[] = [];
  term = 0;

  /** Adds a member, which applies all committed entries. */
  add(options: MemberOptions = {}): Member {
    const member = new Member(this, options);
    this.members.push(member);
    void member.layer.apply(this.entries);
    return member;
  }

  /** Makes a member the leader of a new term. Its barrier is proposed, but not committed. */
  async elect(leader: Member): Promise<void> {
    this.term += 1;
    for (const member of this.members) {
      member.layer.setRole(member === leader ? this.term : undefined);
    }
    await this.clock.run(0);
  }

  /** Returns a leader that is ready to run calls. */
  async addLeader(options: MemberOptions = {}): Promise<Member> {
    const leader = this.add(options);
    await this.elect(leader);
    await this.commitAll();
    return leader;
  }

  /** Removes the oldest proposal, so that the test can decide on it later. */
  take(): Proposal {
    const proposal = this.proposals.shift();
    if (proposal === undefined) throw new Error("nothing was proposed");
    return proposal;
  }

  async commit(proposal: Proposal = this.take()): Promise<void> {
    await this.append(proposal.data, proposal.term);
    proposal.resolve(undefined);
    await this.clock.run(0);
  }

  async append(data: Uint8Array, term: number = this.term): Promise<void> {
    const entry = { index: this.entries.length + 1, term, data };
    this.entries.push(entry);
    for (const { layer } of this.members) await layer.apply([entry]);
  }

  async commitAll(): Promise<void> {
    await this.clock.run(0);
    while (this.proposals.length > 0) await this.commit();
  }

  async reject(outcome: "none" | "unknown", proposal: Proposal = this.take()): Promise<Proposal> {
    const code = outcome === "none" ? "QUORATE_BUSY" : "QUORATE_PROPOSAL_TIMEOUT";
    proposal.reject(new QuorateError({ code, message: "rejected by the test" }));
    await this.clock.run(0);
    return proposal;
  }

  /** Lets time pass in steps of 100 ms, and commits everything. */
  async pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 100) {
      await this.clock.jump(100);
      await this.commitAll();
    }
  }
}

export class Member {
  readonly layer: CallLayer;
  readonly tables: TableEngine;
  readonly warnings: string[] = [];
  readonly warningDetails: string[] = [];
  readonly incidents: string[] = [];
  readonly pausesMs: number[] = [];
  readonly #log: ScriptedLog;

  constructor(log: ScriptedLog, options: MemberOptions) {
    const { clock } = log;
    const limits = resolveLimits(options.limits);
    this.#log = log;
    this.tables = new TableEngine(options.state ?? { bank }, { limits });
    this.layer = new CallLayer({
      engines: [this.tables, ...(options.moreEngines ?? [])],
      limits,
      clock,
      wallClock: () => clock.wallTime(),
      random: seededRandom(1),
      timeLimit: options.timeLimit ?? ((run) => run()),
      onCondition: (condition) => {
        this.warnings.push(fullCodeOf(condition));
        this.warningDetails.push(condition.detail);
      },
      onIncident: ({ detail }) => this.incidents.push(detail),
    });
    this.layer.connect({
      propose: (data) =>
        new Promise((resolve, reject) => {
          log.proposals.push({ data, term: log.term, resolve, reject });
        }),
      activeMs: () => clock.now(),
      expectPause: (ms) => this.pausesMs.push(ms),
      notLeading: () => new QuorateError({ code: "QUORATE_NO_LEADER", message: "not leading" }),
      fail: (error) => {
        throw error;
      },
      maxCommandBytes: 1000,
      maxUncommittedBytes: 8000,
    });
  }

  read(query = "get"): unknown {
    return this.tables.read({ path: `bank.${query}` }, this.layer.queryContext());
  }

  /** Submits a request, and lets the leader take its turn. */
  async submit(request: Request): Promise<Attempt> {
    const attempt: Attempt = {};
    this.layer.submit({
      request,
      isCancelled: false,
      onResult(encoded) {
        attempt.result = resultOf(decodeCompletion(encoded.completion), encoded, encoded.replayed);
      },
      onFailure(error) {
        attempt.error = error;
      },
    });
    await this.#log.clock.run(0);
    return attempt;
  }

  send(call: Call, name: CallIdentity = {}): Promise<Attempt> {
    return this.submit({ type: "call", engine: TABLES, body: encodeBody(call), ...name });
  }

  /** Sends a call, commits everything, and returns the result. */
  async call(call: Call, name: CallIdentity = {}): Promise<CallResult | undefined> {
    const attempt = await this.send(call, name);
    await this.#log.commitAll();
    return attempt.result;
  }

  async openSession(): Promise<CallerSession> {
    const attempt = await this.submit({ type: "openSession" });
    await this.#log.commitAll();
    return new CallerSession(attempt.result?.type === "ok" && attempt.result.value);
  }

  snapshot(): Buffer {
    return Buffer.concat([...this.layer.snapshot()]);
  }

  /** Restores a snapshot from buffers of seven bytes, so that they split its chunks and headers. */
  async restore(snapshot: Uint8Array): Promise<void> {
    async function* chunks() {
      for (let at = 0; at < snapshot.length; at += 7) yield snapshot.subarray(at, at + 7);
    }
    await this.layer.restore(chunks(), { index: this.#log.entries.length, term: this.#log.term });
  }
}
