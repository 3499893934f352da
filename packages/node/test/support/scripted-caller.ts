// The calls of one member, with the test in the role of its leader: each attempt waits until the
// test responds to it.

import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import type { CallOptions } from "@quorate/raft";
import { Operation } from "@quorate/raft/internal";
import { CallStart, type OpenedSession } from "@quorate/state/internal";
import {
  type Completion,
  type CallRequest,
  type CallResult,
  encodeCompletion,
  rejectedWith,
  TABLES,
} from "@quorate/state/protocol";
import type { ForwardedSubmission } from "../../src/calls/callers/forwarding.ts";
import { OwnCalls } from "../../src/calls/callers/own-calls.ts";
import type { EncodedResult } from "../../src/calls/submission.ts";

export const task = { type: "call", engine: TABLES, body: Uint8Array.of(3) } as const;
export const done: Completion = { type: "ok", value: "done" };
export const noLeader = new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader" });
export const silence = new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "silence" });

/** The value or the error of a promise. It is empty while the promise is pending. */
export type End<Value = CallResult> = { result?: Value; error?: unknown };

export function endOf<Value>(promise: Promise<Value>): End<Value> {
  const end: End<Value> = {};
  promise.then(
    (result) => Object.assign(end, { result }),
    (error: unknown) => Object.assign(end, { error }),
  );
  return end;
}

export function committed(completion: Completion): EncodedResult {
  return { index: 7, term: 2, replayed: false, completion: encodeCompletion(completion) };
}

/** Returns a rejection by Quorate itself. */
export function rejected(fullCode: string): Completion {
  const [code = "", reason] = fullCode.split("/");
  return rejectedWith(code, "rejected by the test", reason === undefined ? {} : { reason });
}

export class ScriptedCaller {
  readonly clock = new VirtualClock();
  readonly operation = new Operation(this.clock);
  /** The attempts that the test has not taken yet, oldest first. */
  readonly attempts: ForwardedSubmission[] = [];
  /** The results that have reached the member through the log, by sequence number. */
  readonly logged = new Map<number | undefined, EncodedResult>();
  /** The request ids that the leader was asked to drop. */
  readonly cancelled: unknown[] = [];
  readonly calls: OwnCalls;
  readonly #sent = new Set<ForwardedSubmission>();
  #sessions = 0;

  constructor({ maxBytes = Infinity, maxCalls = Infinity } = {}) {
    this.calls = new OwnCalls({
      layer: {
        leadingTerm: undefined,
        submit() {
          throw new Error("a follower must forward its calls");
        },
        withdraw: () => false,
        noteStart: () => new CallStart(this.clock, 0),
        committedResult: ({ requestId }) => this.logged.get(requestId?.sequence),
      },
      forwarder: {
        submit: (attempt) => void this.attempts.push(attempt),
        withdraw: (attempt) => !this.#sent.has(attempt),
        cancel: (call) => void this.cancelled.push(call),
      },
      clock: this.clock,
      operation: this.operation,
      maxBytes,
      maxCalls,
    });
  }

  call(fields: Partial<CallRequest> = {}, options: CallOptions = {}): End {
    return endOf(this.calls.submit({ ...task, ...fields }, options));
  }

  /** Makes a call for which the member must open a session, and opens that session. */
  async firstCall(options: CallOptions = {}, session: Partial<OpenedSession> = {}): Promise<End> {
    const end = this.call({}, options);
    await this.open(session);
    return end;
  }

  /** Responds to the oldest attempt, which must ask for a session. */
  async open(fields: Partial<OpenedSession> = {}): Promise<void> {
    const attempt = this.take();
    if (attempt.request.type !== "openSession") throw new Error("no session was requested");
    this.#sessions += 1;
    const session = { session: this.#sessions, secret: "s", maxInFlight: 8, timeoutMs: 60_000 };
    await this.respond({ type: "ok", value: { ...session, ...fields } }, attempt);
  }

  /** Removes the oldest attempt, so that the test can decide on it later. */
  take(): ForwardedSubmission {
    const attempt = this.attempts.shift();
    if (attempt === undefined) throw new Error("nothing was sent");
    return attempt;
  }

  /** Like `take`, but the attempt can no longer be withdrawn. */
  run(): ForwardedSubmission {
    const attempt = this.take();
    this.#sent.add(attempt);
    return attempt;
  }

  async respond(completion: Completion = done, attempt = this.run()): Promise<void> {
    attempt.onResult(committed(completion));
    await this.clock.run(0);
  }

  /** The requests of the attempts that the test has not taken yet. */
  get requests(): readonly ForwardedSubmission["request"][] {
    return this.attempts.map(({ request }) => request);
  }
}
