// A replicated counter with sessions (thesis 6.3), and clients that retry each addition until it
// gets a response. The workload keeps its state for one run, which begins with operation 1.
import { buffer } from "node:stream/consumers";
import type { CommittedCommand, StateMachine } from "@quorate/contracts";
import type { CommandOperation, Recorded, Workload } from "../../src/index.ts";

type Command =
  | { readonly f: "open" | "tick" }
  | { readonly f: "add"; readonly session: number; readonly sequence: number; readonly by: number };

/** `discarded`: the session has responded to a later command since. */
type Result = number | "expired" | "discarded";

/** The latest command of a session. */
type KeptSession = { readonly sequence: number; readonly result: number; readonly tick: number };
type CounterState = { value: number; tick: number; sessions: Record<number, KeptSession> };

/** The part of a session that its client remembers. */
type Session = { id: number | undefined; sequence: number };

class SessionCounter implements StateMachine<undefined, number, Result> {
  readonly #expireAfterTicks: number;
  #state: CounterState = { value: 0, tick: 0, sessions: {} };

  constructor(expireAfterTicks: number) {
    this.#expireAfterTicks = expireAfterTicks;
  }

  apply(batch: readonly CommittedCommand[]): readonly Result[] {
    return batch.map(({ index, data }) => this.#execute(decode(data) as Command, index));
  }

  query(): number {
    return this.#state.value;
  }

  snapshot(): Uint8Array {
    return encode(this.#state);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const snapshot = await buffer(chunks);
    this.#state = decode(snapshot) as CounterState;
  }

  #execute(command: Command, index: number): Result {
    const state = this.#state;
    const { tick, sessions } = state;
    if (command.f !== "add") {
      if (command.f === "tick") state.tick += 1;
      else sessions[index] = { sequence: 0, result: 0, tick };
      return index;
    }
    const { session, sequence, by } = command;
    const kept = sessions[session];
    if (kept === undefined || tick - kept.tick >= this.#expireAfterTicks) return "expired";
    if (sequence < kept.sequence) return "discarded";
    if (sequence === kept.sequence) return kept.result;
    state.value += by;
    sessions[session] = { sequence, result: state.value, tick };
    return state.value;
  }
}

/**
 * Returns the state machine and the workload. Histories fit the model `counter`, without the
 * operations `open` and `tick`. With `expireAfterTicks`, sessions end when they were not used for
 * so many ticks.
 */
export function sessionCounter({ expireAfterTicks = Infinity } = {}): {
  readonly stateMachine: () => StateMachine<undefined, number, Result>;
  readonly workload: Workload<undefined, number, Result>;
} {
  const mayExpire = expireAfterTicks < Infinity;
  let sessions = new Map<number, Session>();
  return {
    stateMachine: () => new SessionCounter(expireAfterTicks),
    workload: ({ random, client, operation }) => {
      if (operation === 1) sessions = new Map();
      const session = sessions.get(client) ?? { id: undefined, sequence: 0 };
      sessions.set(client, session);
      const chance = random();
      if (chance < 0.2) return { f: "read", key: "c", query: undefined };
      if (mayExpire && chance < 0.3) return { f: "tick", command: encode({ f: "tick" }) };
      if (session.id === undefined) return open(session);
      return add(session, 1 + Math.floor(random() * 9), mayExpire);
    },
  };
}

/** Opening is not retried: a client without a response opens another session. */
function open(session: Session): CommandOperation<Result> {
  return {
    f: "open",
    command: encode({ f: "open" }),
    record: (result) => {
      session.id = Number(result);
      session.sequence = 0;
      return { type: "ok", value: session.id };
    },
  };
}

function add(session: Session, by: number, mayExpire: boolean): CommandOperation<Result> {
  session.sequence += 1;
  const { id = 0, sequence } = session;
  // A client that gives up cannot know whether the number is used, so it opens another session.
  session.id = undefined;
  return {
    f: "add",
    key: "c",
    value: by,
    command: encode({ f: "add", session: id, sequence, by }),
    record: (result): Recorded => {
      if (result === "expired") return { type: "info" };
      if (result === "discarded") throw new Error("the result of an open addition was discarded");
      session.id = id;
      return { type: "ok", value: [by, result] };
    },
    retryable: {
      resultText: (result) => (typeof result === "number" ? String(result) : undefined),
      // Without ticks, an unknown session was lost.
      isExpired: (result) => mayExpire && result === "expired",
    },
  };
}

function encode(value: Command | CounterState): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(value));
}

function decode(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}
