// Simulates callers that move one counter between its bounds, and checks their history against a
// model that's written independently of the service.

import { isQuorateError } from "@quorate/contracts";
import {
  checkHistory,
  describeCounterexample,
  type HistoryEvent,
  type Model,
} from "@quorate/linearizability";
import { type NodeContext, simulateApplication } from "@quorate/simulator";
import { counters } from "../../src/index.ts";

type Member = NodeContext<{ readonly counters: typeof counters }>;
type Input = Readonly<Record<"by" | "min" | "max", number>> & { readonly clamp: boolean };
/** A refusal doesn't have `added`. */
type Result = { readonly value: number; readonly added?: number };
type Situation = "granted" | "clamped" | "refused" | "retried";

const CALLERS_PER_NODE = 2;
const name = "seats";

/** Moves the counter one unit at a time, until it has moved by `by` or reaches a bound. */
const boundedCounter: Model<number> = {
  name: "bounded counter",
  initial: 0,
  step(before, { input, completion }) {
    const { by, min, max, clamp } = input as Input; // recorded by `History`
    let after = before;
    while (after < before + by && after < max) after += 1;
    while (after > before + by && after > min) after -= 1;
    const isRefused = after !== before + by && !clamp;
    const value = isRefused ? before : after;
    if (completion.kind !== "ok") return value;
    const result = completion.value as Result; // also recorded by `History`
    const added = isRefused ? undefined : after - before;
    return result.value === value && result.added === added ? value : undefined;
  },
};

/** Returns the situations that the run reached. Rejects unless its history is linearizable. */
export async function simulateBounds(seed: number): Promise<ReadonlySet<Situation>> {
  const history = new History();
  await simulateApplication({
    seed,
    state: { counters },
    main: (member) =>
      Promise.all(Array.from({ length: CALLERS_PER_NODE }, () => compete(member, history))),
    // An increment of 0 reads the final value, which reveals a write that was lost at the very end.
    settle: { check: (member) => history.record(member, { by: 0, min: 0, max: 0, clamp: false }) },
  });
  const checked = checkHistory(history.events, boundedCounter);
  if (checked.verdict === "linearizable") return history.reached;
  const reason =
    checked.verdict === "undecided" ? "" : describeCounterexample(checked.counterexample);
  throw new Error(`seed ${seed}: the history is ${checked.verdict}\n${reason}`);
}

async function compete(member: Member, history: History): Promise<void> {
  const { random, signal, sleep } = member;
  const below = (limit: number) => Math.floor(random() * limit);
  while (!signal.aborted) {
    // The bounds vary, so the counter is sometimes already beyond one of them.
    const bounds = { min: below(3), max: 6 + below(3) };
    await history.record(member, { by: below(9) - 4, ...bounds, clamp: random() < 0.3 });
    await sleep(random() * 200);
  }
}

class History {
  readonly events: HistoryEvent[] = [];
  readonly reached = new Set<Situation>();
  #calls = 0;

  /** Retries with a key until there's an answer. If the process crashes, the call stays open. */
  async record(member: Member, input: Input): Promise<void> {
    const call = { process: this.#calls++, f: "increment" };
    this.events.push({ ...call, type: "invoke", value: input });
    let result = await attempt(member, input, `call-${call.process}`);
    while (result === undefined) {
      this.reached.add("retried");
      await member.sleep(50);
      result = await attempt(member, input, `call-${call.process}`);
    }
    this.events.push({ ...call, type: "ok", value: result });
    if (result.added === undefined) this.reached.add("refused");
    else this.reached.add(result.added === input.by ? "granted" : "clamped");
  }
}

/** Returns undefined if the call failed without the command granting or refusing it. */
async function attempt(
  { node }: Member,
  input: Input,
  idempotencyKey: string,
): Promise<Result | undefined> {
  try {
    const options = { idempotencyKey, timeoutMs: 300 };
    return await node.call.counters.increment({ name, ...input }, options);
  } catch (error) {
    if (!isQuorateError(error)) throw error;
    if (error.code !== "QUORATE_PRECONDITION") return undefined;
    const { value } = error.details["rejection"] as Result; // as documented for this code
    return { value };
  }
}
