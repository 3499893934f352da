// A state without a cluster: for tests of commands, and for pages that show what a state does.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { batchCaller } from "./batch.ts";
import { commandCallers, commandPlanners, queryCallers } from "./callers.ts";
import type { Batch, Calls, Reads, State } from "./definition.ts";
import { type Call, encodeCall } from "./entry.ts";
import { ReplicatedState, type ReplicatedStateOptions } from "./replicated-state.ts";
import { answerOf, type CallResult } from "./result.ts";

/** How a local state is run. */
export type LocalStateOptions = ReplicatedStateOptions & {
  /** The time that commands see, in ms since 1970. Default `Date.now`. */
  readonly now?: () => number;
};

/** A state of this process, called like one of a cluster. */
export type LocalState<S extends State> = {
  readonly call: Calls<S, never>;
  readonly batch: Batch<S, never>;
  readonly read: Reads<S, never>;
  readonly machine: ReplicatedState;
};

/**
 * Runs a state in this process, without a cluster. Calls go through the same checks, encoding and commands as on a server.
 *
 * @example
 * const { call } = localState({ counters });
 * expect(await call.counters.add({ name: "hits", by: 1 })).toBe(1);
 */
export function localState<S extends State>(
  state: S,
  given: LocalStateOptions = {},
): LocalState<S> {
  checkArgument(shape.object({ now: shape.optional(shape.callback) }), "options", given);
  const { now = Date.now, ...options } = given;
  const machine = new ReplicatedState(state, options);
  const startedAt = now();
  let index = 0;
  const append = (data: Uint8Array): CallResult => {
    index += 1;
    return machine.apply([{ index, term: 1, data }])[0] as CallResult; // one result for each entry
  };
  // Asynchronous like the calls of a cluster: errors are rejections.
  const submit = async (call: Call | readonly Call[]): Promise<CallResult> => {
    const due = machine.due(now(), false, Math.max(0, now() - startedAt));
    if (due !== undefined) append(due);
    return append(machine.admit(encodeCall(call)));
  };
  return {
    machine,
    call: commandCallers(state, (call) => submit(call).then(answerOf)),
    batch: batchCaller(commandPlanners(state), submit),
    read: queryCallers(state, async (call) => machine.query(call)),
  };
}
