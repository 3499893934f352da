// Batches: several calls in one request, each with its own outcome. The answer of the request is
// one value of bytes, the outcomes in order. So it is kept, repeated and sent like any answer.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import type { Batch, PlannedCalls } from "../definition/definition.ts";
import { DataReader } from "../data/encoding.ts";
import { type Call, maxBatchCalls } from "../protocol/call.ts";
import { errorOf, readOutcome } from "../protocol/outcome.ts";
import { answerOf, type CallResult } from "../protocol/result.ts";

/**
 * Returns the function `batch` of a caller.
 *
 * @param planned The commands of the state as functions that return their `Call`.
 * @param submit Sends the calls as one request.
 */
export function batchCaller<S, Options>(
  planned: PlannedCalls<S>,
  submit: (calls: readonly Call[], options: Options | undefined) => Promise<CallResult>,
): Batch<S, Options> {
  checkArgument(shape.anyObject, "planned", planned);
  checkArgument(shape.callback, "submit", submit);
  const batch = async (plan: (call: PlannedCalls<S>) => unknown, options?: Options) => {
    const calls = checkedCalls(typeof plan === "function" ? plan(planned) : undefined);
    return calls.length === 0 ? [] : readResults(await submit(calls, options), calls);
  };
  return batch as Batch<S, Options>; // each result has the type of its command
}

function readResults(result: CallResult, calls: readonly Call[]): PromiseSettledResult<unknown>[] {
  const reader = new DataReader(answerOf(result) as Uint8Array); // the answer of every batch
  return calls.map(() => {
    const outcome = readOutcome(reader);
    if (outcome.type === "refused") return { status: "rejected", reason: errorOf(outcome) };
    return { status: "fulfilled", value: outcome.answer };
  });
}

function checkedCalls(calls: unknown): readonly Call[] {
  const code = "QUORATE_ARGUMENT_INVALID";
  const list: readonly unknown[] = Array.isArray(calls) ? Array.from(calls) : [undefined];
  if (list.length > maxBatchCalls) {
    const message = `the batch has ${list.length} calls, the limit is ${maxBatchCalls}`;
    throw new QuorateError({ code, message, hint: "split it into several batches" });
  }
  if (list.every(isCall)) return list;
  const message =
    "batch requires a function that returns an array of calls, made with its parameter";
  throw new QuorateError({
    code,
    message,
    hint: "write batch((call) => [call.counters.add(input), …])",
  });
}

function isCall(call: unknown): call is Call {
  return (
    typeof call === "object" && call !== null && "path" in call && typeof call.path === "string"
  );
}
