// A replicated counter, and clients that repeat each addition until it is answered, in sessions: what to simulate when the subject is
// that a command takes effect once. State is kept per run: a run begins with operation 1.
import type { StateMachine } from "@quorate/contracts";
import {
  type Call,
  type CallResult,
  defineState,
  encodeCall,
  encodeOpenSession,
  ReplicatedState,
  table,
} from "@quorate/state";
import type { CommandOperation, Operation, Recorded, Workload } from "../../src/index.ts";

const counter = defineState({
  tables: { values: table<number>("values") },
  commands: {
    add({ values }, by: number) {
      const value = (values.get("c") ?? 0) + by;
      values.set("c", value);
      return value;
    },
  },
  queries: { get: ({ values }) => values.get("c") ?? 0 },
});

/** What a client remembers of its session. */
type Session = { id: number | undefined; sequence: number };

/** How much time the log lets pass with each entry about time, in ms. */
const TICK_MS = 1000;

/**
 * The state machine and the workload. Histories fit the model `counter`, without the operations `open` and `tick`. With
 * `expireAfterTicks`, time passes in the log, and sessions end that are not used for so many ticks.
 */
export function sessionCounter({ expireAfterTicks }: { readonly expireAfterTicks?: number } = {}): {
  readonly stateMachine: () => StateMachine<Call, unknown, CallResult>;
  readonly workload: Workload<Call, unknown, CallResult>;
} {
  const limits =
    expireAfterTicks === undefined ? {} : { sessionTimeoutMs: expireAfterTicks * TICK_MS };
  let sessions = new Map<number, Session>();
  return {
    stateMachine: () => new ReplicatedState({ counter }, { limits }),
    workload: ({ random, client, operation }): Operation<Call, unknown, CallResult> => {
      if (operation === 1) sessions = new Map();
      const session = sessions.get(client) ?? { id: undefined, sequence: 0 };
      sessions.set(client, session);
      const chance = random();
      if (chance < 0.2) return { f: "read", key: "c", query: { path: "counter.get" } };
      if (expireAfterTicks !== undefined && chance < 0.3) {
        // A new state has no rules yet, so it proposes them with the time.
        const command = new ReplicatedState({ counter }, { limits }).due(operation * TICK_MS);
        if (command !== undefined)
          return { f: "tick", command, record: (): Recorded => ({ type: "ok", value: operation }) };
      }
      return session.id === undefined
        ? open(session)
        : add(session, 1 + Math.floor(random() * 9), expireAfterTicks !== undefined);
    },
  };
}

/** Opening is not repeated: a client without an answer opens another session. */
function open(session: Session): CommandOperation<CallResult> {
  return {
    f: "open",
    command: encodeOpenSession(),
    record: (result) => {
      if (result.type !== "answered")
        throw new Error(`opening a session was refused with ${result.code}`);
      session.id = Number(result.answer);
      session.sequence = 0;
      return { type: "ok", value: session.id };
    },
  };
}

function add(session: Session, delta: number, mayExpire: boolean): CommandOperation<CallResult> {
  session.sequence += 1;
  const { id = 0, sequence } = session;
  // A client that gives up does not know whether the number is used, and continues in another session.
  session.id = undefined;
  const name = { session: id, sequence, acknowledgedBelow: sequence };
  return {
    f: "add",
    key: "c",
    value: delta,
    command: encodeCall({ path: "counter.add", input: delta }, name),
    record: (result): Recorded => {
      if (isExpired(result)) return { type: "info" };
      if (result.type !== "answered")
        throw new Error(`an addition was refused with ${result.code}`);
      session.id = id;
      return { type: "ok", value: [delta, Number(result.answer)] };
    },
    repeatable: {
      answer: (result) => (result.type === "answered" ? String(Number(result.answer)) : undefined),
      // Where no time passes, an unknown session was lost.
      isExpired: (result) => mayExpire && isExpired(result),
    },
  };
}

function isExpired(result: CallResult): boolean {
  return result.type === "refused" && result.code === "QUORATE_SESSION_UNKNOWN";
}
