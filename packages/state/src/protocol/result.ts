// The result of a call: its completion and its place in the log. A caller in another process
// receives the bytes of a result, or those of a failure if the call has no result.
//
//   result    0, 1 if replayed, or 2 if a lease was missing · index · term · completion
//   failure   4 · the properties of the error

import { codeOf, type EntryId, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { fieldsOf } from "@quorate/contracts/internal";
import { copyData } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf } from "../data/encoder.ts";
import { type Completion, errorOf, readCompletion, writeCompletion } from "./completion.ts";

/** The committed completion of a call. */
export type CallResult = Completion &
  EntryId & {
    /** True if the call is a duplicate, and this is the stored result of its first attempt. */
    readonly replayed: boolean;
    /** True for a `lease` query that was served as `linearizable`, for lack of a valid lease. */
    readonly wasLeaseMissing?: boolean;
  };

// The values of the first byte.
const FIRST_TIME = 0;
const REPLAYED = 1;
const LEASE_MISSING = 2;
const FAILURE = 4;

/** Adds the position in the log to a completion. */
export function resultOf(
  completion: Completion,
  { index, term }: EntryId,
  replayed: boolean,
): CallResult {
  if (completion.type === "rejected") return { ...completion, index, term, replayed };
  return { type: "ok", index, term, replayed, value: completion.value };
}

/** Returns the result of a call. If the call was rejected, throws an error with that code. */
export function unwrap(result: CallResult): unknown {
  if (result.type === "ok") return result.value;
  throw errorOf(result);
}

/** Returns the bytes with which a node responds to a call. */
export function encodeResult(result: CallResult): Uint8Array {
  return bytesOf((writer) => {
    writer.byte(firstByteOf(result));
    writer.value(result.index);
    writer.value(result.term);
    writeCompletion(writer, result);
  });
}

/** Returns the bytes of an error that prevented a result, such as `QUORATE_NOT_LEADER`. */
export function encodeFailure(error: unknown): Uint8Array {
  const failure = isQuorateError(error) ? error : unexpected(error);
  const fields = { ...fieldsOf(failure), code: codeOf(error) ?? failure.code };
  const data = copyData({ ...fields, details: plainDetails(failure.details) });
  return bytesOf((writer) => {
    writer.byte(FAILURE);
    writer.value(data);
  });
}

/**
 * Reads the bytes of `encodeResult`. For the bytes of `encodeFailure`, it throws the encoded error.
 * For any other bytes, it throws `QUORATE_INPUT_INVALID/malformedBytes` with an unknown outcome.
 */
export function decodeResult(bytes: Uint8Array): CallResult {
  let response: CallResult | QuorateError;
  try {
    response = readResponse(new Decoder(bytes));
  } catch (cause) {
    // Unlike a malformed request, a malformed response may belong to a call that took effect.
    const message = `the response cannot be read: ${messageOf(cause)}`;
    const hint = "read back before you retry the call, and check the versions and any proxy";
    throw new QuorateError({
      code: "QUORATE_INPUT_INVALID",
      reason: "malformedBytes",
      message,
      hint,
      outcome: "unknown",
      cause,
    });
  }
  if (response instanceof QuorateError) throw response;
  return response;
}

function readResponse(reader: Decoder): CallResult | QuorateError {
  const flag = reader.byte();
  if (flag === FAILURE) {
    // `encodeFailure` has written the argument of the constructor.
    return new QuorateError(reader.value() as ConstructorParameters<typeof QuorateError>[0]);
  }
  if (flag > LEASE_MISSING) reader.fail(`unknown kind of result ${flag}`);
  const entryId = { index: reader.wholeNumber(0), term: reader.wholeNumber(0) };
  const result = resultOf(readCompletion(reader), entryId, flag === REPLAYED);
  reader.end();
  return flag === LEASE_MISSING ? { ...result, wasLeaseMissing: true } : result;
}

function firstByteOf({ replayed, wasLeaseMissing }: CallResult): number {
  if (replayed) return REPLAYED;
  return wasLeaseMissing === true ? LEASE_MISSING : FIRST_TIME;
}

function unexpected(cause: unknown): QuorateError {
  const message = cause instanceof Error ? cause.message : String(cause);
  const hint = "the log of the node that responded may explain it";
  return new QuorateError({
    code: "QUORATE_INTERNAL",
    message,
    hint,
    outcome: "unknown",
    cause,
  });
}

/**
 * Returns the details of an error, or an empty object if they are not plain data and so cannot be
 * sent.
 */
function plainDetails(details: unknown): unknown {
  try {
    return copyData(details);
  } catch {
    return {};
  }
}
