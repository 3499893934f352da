// The result of an entry, its bytes on the way to a caller, and the error that a caller gets for it.

import { codeOf, errorCatalogue, isQuorateError, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { type Data, detached, transientData } from "./data.ts";
import { bytesOf, DataReader, type DataWriter } from "./encoding.ts";
import { refusalError } from "./refusal.ts";

/** The entry of the log in which a call took effect, or was refused. */
export type Place = { readonly index: number; readonly term: number };

/** The result of a call, or of another entry of the log. */
export type CallResult = Place & {
  /** True if this call had ended before: this is its first result again. */
  readonly replayed: boolean;
} & (
    | { readonly type: "answered"; readonly answer: Data | undefined }
    /** Nothing was changed. The command refused the call, or one of the codes in `rejections`. */
    | { readonly type: "refused"; readonly code: string; readonly facts: Data | undefined }
  );

/** The result of an entry that took effect. */
export function answered({ index, term }: Place, answer?: Data): CallResult {
  return { type: "answered", index, term, replayed: false, answer };
}

/** The result of an entry without effect. */
export function refused({ index, term }: Place, code: string, facts?: Data): CallResult {
  return { type: "refused", index, term, replayed: false, code, facts };
}

const resultShape = shape.is(
  "a result",
  (result) => typeof result === "object" && result !== null && "type" in result,
);

/** The first byte of a failure; those of results are smaller. */
const FAILURE = 4;

/** Refusals that do not come from a command, but from tables, sessions and keys. */
const rejections: readonly string[] = [
  "QUORATE_COMMAND_FAILED",
  "QUORATE_STATE_FULL",
  "QUORATE_BATCH_FULL",
  "QUORATE_BUSY",
  "QUORATE_KEY_REUSED",
  "QUORATE_KEY_EXPIRED",
  "QUORATE_SESSION_UNKNOWN",
  "QUORATE_SESSION_WINDOW",
  "QUORATE_ANSWER_DISCARDED",
  "QUORATE_BYTES_MALFORMED",
];

/**
 * Returns the answer of a call. Throws an error with the refusal's code otherwise: `outcome: "none"` promises that the call had
 * no effect.
 */
export function answerOf(result: CallResult): unknown {
  checkArgument(resultShape, "result", result);
  if (result.type === "answered") return detached(result.answer);
  throw errorOf(result);
}

/** Returns the error that a caller gets for a refusal. */
export function errorOf({
  code,
  facts,
  index,
}: {
  code: string;
  facts: unknown;
  index: number;
}): QuorateError {
  if (!rejections.includes(code)) return refusalError(code, facts);
  return new QuorateError({
    code,
    message: errorCatalogue[code]?.title ?? code,
    details: { index, facts },
  });
}

/** Returns the bytes of a result, for a caller on another machine. */
export function encodeResult(result: CallResult): Uint8Array {
  checkArgument(resultShape, "result", result);
  return bytesOf((writer) => writeResult(writer, result));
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
  const result = readResult(reader);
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

/** Writes a result. */
export function writeResult(writer: DataWriter, result: CallResult): void {
  const { index, term, replayed } = result;
  writer.byte((result.type === "answered" ? 0 : 2) + (replayed ? 1 : 0));
  writer.value(index);
  writer.value(term);
  if (result.type === "refused") writer.value(result.code);
  writer.value(result.type === "answered" ? result.answer : result.facts);
}

/** Reads what `writeResult` wrote. */
export function readResult(reader: DataReader): CallResult {
  const flags = reader.byte();
  if (flags > 3) reader.fail(`unknown kind of result ${flags}`);
  const index = reader.wholeNumber(0);
  const term = reader.wholeNumber(0);
  const replayed = flags % 2 === 1;
  if (flags < 2) return { type: "answered", index, term, replayed, answer: reader.value() };
  return { type: "refused", index, term, replayed, code: reader.text(), facts: reader.value() };
}
