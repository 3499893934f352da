// Implements `batch`, which sends several calls in one request and returns a result for each.
//
// The completions of all the calls are concatenated, in order, into a single result value. This
// lets sessions, the log and the network treat a batch like any other call.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { type Call, type CallBatch, maxBatchCalls } from "../protocol/call.ts";
import { type Completion, decodeCompletions, errorOf } from "../protocol/completion.ts";
import type { Batch, BatchOptions, PlannedCalls } from "./caller-types.ts";

const optionsSchema = schema.object<BatchOptions>({ atomic: schema.optional(schema.flag) });

/**
 * Creates the `batch` function for a node, client or local state.
 *
 * @param planners The state's commands, as functions that return a `Call` instead of sending it.
 * @param submit Sends the calls as one request and resolves with its result. It must reject unknown
 *   options, because a misspelled `atomic` would otherwise let the batch partially apply.
 */
export function batchCaller<S, Options>(
  planners: PlannedCalls<S>,
  submit: (batch: CallBatch, options: Options) => Promise<unknown>,
): Batch<S, Options> {
  const batch = async (plan: (call: PlannedCalls<S>) => unknown, options: BatchOptions = {}) => {
    checkArgument(optionsSchema, "options", options);
    if (typeof plan !== "function") throw invalidPlan();
    const calls = checkedCalls(plan(planners));
    if (calls.length === 0) return [];
    const { atomic: isAtomic = false, ...others } = options;
    const callOptions = others as Options; // validated by `submit`
    const result = await submit({ calls, isAtomic }, callOptions).catch(rethrowAtCaller);
    return decodeCompletions(result, calls.length).map(settledResultOf);
  };
  return batch as Batch<S, Options>; // each result is typed by its command
}

function settledResultOf(completion: Completion): PromiseSettledResult<unknown> {
  if (completion.type === "rejected") return { status: "rejected", reason: errorOf(completion) };
  return { status: "fulfilled", value: completion.value };
}

/** Validates the list of calls returned by the user's callback and returns a copy of it. */
function checkedCalls(returned: unknown): readonly Call[] {
  if (!Array.isArray(returned)) throw invalidPlan();
  const calls: readonly unknown[] = Array.from(returned);
  if (calls.length > maxBatchCalls) {
    throw new QuorateError({
      code: "QUORATE_ARGUMENT_INVALID",
      message: `the batch has ${calls.length} calls, which exceeds the limit of ${maxBatchCalls}`,
      hint: "split it into several batches",
    });
  }
  if (!calls.every(isCall)) throw invalidPlan();
  return calls;
}

function isCall(call: unknown): call is Call {
  return (
    typeof call === "object" && call !== null && "path" in call && typeof call.path === "string"
  );
}

function invalidPlan(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "`batch` expects a callback that uses its argument to build and return an array of calls",
    hint: "use the form `batch((call) => [call.counters.add(input), …])`",
  });
}
