// `batch`, with which a caller sends several calls in one request and gets a result for each.
//
// The result of a batch is one value: the bytes of all completions, in order. So sessions, the log
// and the network treat a batch like a single call.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rethrowAtCaller } from "@quorate/contracts/internal";
import { type Call, type CallBatch, maxBatchCalls } from "../protocol/call.ts";
import { type Completion, decodeCompletions, errorOf } from "../protocol/completion.ts";
import type { Batch, BatchOptions, PlannedCalls } from "./caller-types.ts";

const optionsSchema = schema.object<BatchOptions>({ atomic: schema.optional(schema.flag) });

/**
 * Returns the function `batch` of a node, a client or a local state.
 *
 * @param planners The commands of the state, as functions that return their `Call`.
 * @param submit Sends the calls as one request, and resolves with its result. It must reject
 *   unknown options, because a misspelled `atomic` would let a part of the batch take effect.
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
    const callOptions = others as Options; // `submit` checks them
    const result = await submit({ calls, isAtomic }, callOptions).catch(rethrowAtCaller);
    return decodeCompletions(result, calls.length).map(settledResultOf);
  };
  return batch as Batch<S, Options>; // each result has the type of its command
}

function settledResultOf(completion: Completion): PromiseSettledResult<unknown> {
  if (completion.type === "rejected") return { status: "rejected", reason: errorOf(completion) };
  return { status: "fulfilled", value: completion.value };
}

/** Checks the value that the user's function has returned, and returns a copy of the list. */
function checkedCalls(returned: unknown): readonly Call[] {
  if (!Array.isArray(returned)) throw invalidPlan();
  const calls: readonly unknown[] = Array.from(returned);
  if (calls.length > maxBatchCalls) {
    throw new QuorateError({
      code: "QUORATE_ARGUMENT_INVALID",
      message: `the batch has ${calls.length} calls, the limit is ${maxBatchCalls}`,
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
    message: "batch requires a function that returns an array of calls, made with its parameter",
    hint: "write batch((call) => [call.counters.add(input), …])",
  });
}
