// A call's result consists of its completion and its position in the log. Remote callers receive
// either an encoded result or, if the call didn't produce one, an encoded failure.
//
//   result    0, 1 if replayed, or 2 if there was no valid lease · index · term · completion
//   failure   4 · the error's properties

import { codeOf, type EntryId, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { fieldsOf, shortDetailsOf, shortenText } from "@quorate/contracts/internal";
import { copyData } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf } from "../data/encoder.ts";
import {
  type Completion,
  errorOf,
  readCompletion,
  writeCompletion,
  writeEncodedCompletion,
} from "./completion.ts";

/** A call's completion, together with the log position at which it was committed. */
export type CallResult = Completion &
  EntryId & {
    /**
     * True if the call was a duplicate, in which case this is the cached result of the first
     * attempt.
     */
    readonly replayed: boolean;
    /**
     * True if a `lease` query fell back to a `linearizable` read because there was no valid lease.
     */
    readonly wasLeaseMissing?: boolean;
  };

// Possible values for the first byte of a response.
const FIRST_TIME = 0;
const REPLAYED = 1;
const LEASE_MISSING = 2;
const FAILURE = 4;

/** Combines a completion with its log position to form a result. */
export function resultOf(
  completion: Completion,
  { index, term }: EntryId,
  replayed: boolean,
): CallResult {
  if (completion.type === "rejected") return { ...completion, index, term, replayed };
  return { type: "ok", index, term, replayed, value: completion.value };
}

/**
 * Returns the call's return value, or throws an error with the rejection's code if the call was
 * rejected.
 */
export function unwrap(result: CallResult): unknown {
  if (result.type === "ok") return result.value;
  throw errorOf(result);
}

/** Encodes a node's response to a call. */
export function encodeResult(result: CallResult): Uint8Array {
  return bytesOf((writer) => {
    writer.byte(firstByteOf(result));
    writer.value(result.index);
    writer.value(result.term);
    writeCompletion(writer, result);
  });
}

/** Like `encodeResult`, but for a query's return value that has already been encoded. */
export function wrapEncodedValue(value: Uint8Array, { index, term }: EntryId): Uint8Array {
  return bytesOf((writer) => {
    writer.byte(FIRST_TIME);
    writer.values(index, term);
    writeEncodedCompletion(writer, value);
  });
}

/** Encodes an error that prevented a call from producing a result, such as `QUORATE_NOT_LEADER`. */
export function encodeFailure(error: unknown): Uint8Array {
  const failure = isQuorateError(error) ? error : unexpected(error);
  const fields = { ...fieldsOf(failure), code: codeOf(error) ?? failure.code };
  const [message, hint] = [fields.message, fields.hint].map((text) => text && shortenText(text));
  const data = copyData({ ...fields, message, hint, details: plainDetails(failure) });
  return bytesOf((writer) => {
    writer.byte(FAILURE);
    writer.value(data);
  });
}

/**
 * Decodes a response produced by `encodeResult`. If the response came from `encodeFailure`, throws
 * the error it contains. Anything else throws `QUORATE_INPUT_INVALID/malformedBytes` with an
 * unknown outcome.
 */
export function decodeResult(bytes: Uint8Array): CallResult {
  let response: CallResult | QuorateError;
  try {
    response = readResponse(new Decoder(bytes));
  } catch (cause) {
    // The outcome is unknown because the call may have taken effect even though its response is
    // malformed. That can't happen with a malformed request.
    const message = `failed to decode the response: ${messageOf(cause)}`;
    const hint =
      "read the data back to see whether the call took effect before retrying; also check the " +
      "client and server versions, and any proxy between them";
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
    // `encodeFailure` writes exactly the fields that the `QuorateError` constructor takes.
    return new QuorateError(reader.value() as ConstructorParameters<typeof QuorateError>[0]);
  }
  if (flag > LEASE_MISSING) reader.fail(`unknown result kind ${flag}`);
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
  const hint = "check the logs on the node that responded for more information";
  return new QuorateError({
    code: "QUORATE_INTERNAL",
    message,
    hint,
    outcome: "unknown",
    cause,
  });
}

/**
 * Returns a copy of an error's details. Only plain data can be sent over the wire, so anything else
 * is replaced with an empty object.
 */
function plainDetails(failure: QuorateError): unknown {
  try {
    return copyData(shortDetailsOf(failure));
  } catch {
    return {};
  }
}
