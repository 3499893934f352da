// Batches: several calls in one entry of the log, each with its own result. The answer of the entry is one value of bytes, so it is
// stored, repeated and sent like any other answer. For each call it holds: the code of the refusal, or undefined · answer or facts

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { Batch, PlannedCalls } from "./definition.ts";
import { DataReader, DataWriter } from "./encoding.ts";
import { type Call, maxBatchCalls } from "./entry.ts";
import { answerOf, type CallResult, errorOf, type Place, refused } from "./result.ts";

/** Once the results of a batch have this size, its remaining calls are refused: small calls may have large answers. */
const MAX_RESULT_BYTES = 1024 * 1024;

const writer = new DataWriter();

/**
 * Returns the function `batch` of a caller.
 *
 * @param planned The commands of the state as functions that return their `Call`.
 * @param submit Sends the calls as one entry.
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

/** Runs the calls of a batch in order. Returns the answer of its entry. */
export function runBatch(
  calls: readonly Call[],
  place: Place,
  run: (call: Call) => CallResult,
): Uint8Array {
  // An error that stopped another node of this process may have left results behind.
  if (writer.length > 0) writer.take();
  for (const call of calls) {
    const isFull = writer.length >= MAX_RESULT_BYTES;
    const result = isFull
      ? refused(place, "QUORATE_BATCH_FULL", { maxBytes: MAX_RESULT_BYTES })
      : run(call);
    writer.value(result.type === "refused" ? result.code : undefined);
    writer.value(result.type === "refused" ? result.facts : result.answer);
  }
  return writer.take();
}

function readResults(result: CallResult, calls: readonly Call[]): PromiseSettledResult<unknown>[] {
  const reader = new DataReader(answerOf(result) as Uint8Array); // made by `runBatch`
  return calls.map(() => {
    const code = reader.value();
    const value = reader.value();
    if (typeof code !== "string") return { status: "fulfilled", value };
    return { status: "rejected", reason: errorOf({ code, facts: value, index: result.index }) };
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
