// The result of a call, and its bytes on the way to a caller.

import { codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { transientData } from "../data/plain-data.ts";
import { bytesOf, DataReader } from "../data/encoding.ts";
import { type CallOutcome, errorOf, readOutcome, writeOutcome } from "./outcome.ts";

/** The entry of the log in which a call took effect, or was refused. */
export type Place = { readonly index: number; readonly term: number };

/** The committed outcome of a call. */
export type CallResult = CallOutcome &
  Place & {
    /** True if this call had ended before: this is its first result again. */
    readonly replayed: boolean;
  };

const resultShape = shape.is(
  "a result",
  (result) => typeof result === "object" && result !== null && "type" in result,
);

// The first byte on the way to a caller.
const FIRST_TIME = 0;
const REPLAYED = 1;
const FAILURE = 4;

export function resultOf(
  outcome: CallOutcome,
  { index, term }: Place,
  replayed: boolean,
): CallResult {
  if (outcome.type === "refused") return { ...outcome, index, term, replayed };
  return { type: "answered", index, term, replayed, answer: outcome.answer };
}

/** Returns the answer of a call. Throws an error with the refusal's code otherwise. */
export function answerOf(result: CallResult): unknown {
  checkArgument(resultShape, "result", result);
  if (result.type === "answered") return result.answer;
  throw errorOf(result);
}

/** Returns the bytes of a result, for a caller on another machine. */
export function encodeResult(result: CallResult): Uint8Array {
  checkArgument(resultShape, "result", result);
  return bytesOf((writer) => {
    writer.byte(result.replayed ? REPLAYED : FIRST_TIME);
    writer.value(result.index);
    writer.value(result.term);
    writeOutcome(writer, result);
  });
}

/** Returns the bytes of an error that took the place of a result, such as that of a server that does not lead. */
export function encodeFailure(error: unknown): Uint8Array {
  const { message, hint, retryable, outcome, details } = isQuorateError(error)
    ? error
    : unexpected(error);
  const facts = { code: codeOf(error) ?? "QUORATE_CALL_FAILED", message, hint, retryable, outcome };
  const data = transientData({ ...facts, details: plainDetails(details) });
  return bytesOf((writer) => {
    writer.byte(FAILURE);
    writer.value(data);
  });
}

/** Reads what `encodeResult` wrote. Throws the error of `encodeFailure`, and `QUORATE_BYTES_MALFORMED` for other bytes. */
export function decodeResult(bytes: Uint8Array): CallResult {
  const reader = new DataReader(bytes);
  if (bytes[0] === FAILURE) {
    reader.byte();
    throw new QuorateError(reader.value() as ConstructorParameters<typeof QuorateError>[0]); // written by `encodeFailure`
  }
  const flag = reader.byte();
  if (flag > REPLAYED) reader.fail(`unknown kind of result ${flag}`);
  const place = { index: reader.wholeNumber(0), term: reader.wholeNumber(0) };
  const result = resultOf(readOutcome(reader), place, flag === REPLAYED);
  reader.end();
  return result;
}

function unexpected(cause: unknown): QuorateError {
  const message = cause instanceof Error ? cause.message : String(cause);
  const hint = "the log of the server that answered may explain it";
  return new QuorateError({
    code: "QUORATE_CALL_FAILED",
    message,
    hint,
    outcome: "unknown",
    cause,
  });
}

/** Details are for programs on this server as well, so some are not plain data. */
function plainDetails(details: unknown): unknown {
  try {
    return transientData(details);
  } catch {
    return {};
  }
}
