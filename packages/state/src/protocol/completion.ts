// Encodes and decodes a call's completion, which is either a return value or a rejection. The same
// encoding is used in the log, in the results cached for retries, and in responses to callers.
//
//   ok         0 · value
//   rejected   1 · code · details · message
//              2 · step · code · details · message

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { copyError, shortenText } from "@quorate/contracts/internal";
import type { Data } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf, type Encoder } from "../data/encoder.ts";
import { rejectionError } from "../definition/rejection.ts";

/** The completion of a call that was rejected and therefore had no effect. */
export type Rejected = {
  readonly type: "rejected";
  readonly code: string;
  readonly details: Data | undefined;
  /**
   * Only set if the rejection came from Quorate itself rather than from the application's command.
   */
  readonly message?: string;
  /** If one call caused its whole batch to be rejected, the zero-based index of that call. */
  readonly step?: number;
};

export type Completion = { readonly type: "ok"; readonly value: Data | undefined } | Rejected;

const kinds = { ok: 0, rejected: 1, rejectedAtStep: 2 } as const;

/** Success with no return value is the most common completion, so encode it once and reuse it. */
const withoutValue = bytesOf((writer) => writer.values(kinds.ok, undefined));

/**
 * Creates a rejection that comes from Quorate itself. `details` is attached to the error that the
 * caller receives.
 */
export function rejectedWith(
  code: string,
  message: string,
  details: { readonly [name: string]: Data } = {},
): Rejected {
  return { type: "rejected", code, details, message: shortenText(message).toWellFormed() };
}

/**
 * Returns true if the rejection depends on which release of the application the leader is running,
 * meaning that a different leader might accept the same call.
 */
export function dependsOnRelease(completion: Completion): boolean {
  if (completion.type === "ok" || completion.message === undefined) return false;
  return (
    fullCodeOf(completion) === "QUORATE_NOT_DEFINED/command" ||
    completion.code === "QUORATE_RELEASE_OUTDATED"
  );
}

/**
 * Encodes a completion. The returned bytes may share their underlying buffer with other results.
 */
export function encodeCompletion(completion: Completion): Uint8Array {
  if (completion.type === "ok" && completion.value === undefined) return withoutValue;
  return bytesOf((writer) => writeCompletion(writer, completion));
}

/**
 * Decodes a completion that was encoded by `encodeCompletion`. Trailing bytes must be ignored,
 * because the leader may append a hash to a completion that it caches under an idempotency key.
 */
export function decodeCompletion(bytes: Uint8Array): Completion {
  return readCompletion(new Decoder(bytes));
}

/** Returns true if an encoded completion is a rejection. Only the first byte is inspected. */
export function isRejectedCompletion(bytes: Uint8Array): boolean {
  return bytes[0] !== kinds.ok;
}

/**
 * Decodes the result of a batch or bundle into the completions of its individual calls.
 *
 * Throws `QUORATE_RESPONSE_INVALID` if the result is malformed or contains fewer than `minCount`
 * completions. The error's outcome is `unknown`, because the calls may still have taken effect.
 */
export function decodeCompletions(value: unknown, minCount: number): Completion[] {
  try {
    if (!(value instanceof Uint8Array)) {
      throw new TypeError("expected the result to be a Uint8Array");
    }
    const reader = new Decoder(value);
    const completions: Completion[] = [];
    while (!reader.isAtEnd || completions.length < minCount) {
      completions.push(readCompletion(reader));
    }
    return completions;
  } catch (cause) {
    const message = "failed to decode the result of a batch or bundle of calls";
    throw new QuorateError({
      code: "QUORATE_RESPONSE_INVALID",
      message,
      outcome: "unknown",
      cause,
    });
  }
}

export function writeCompletion(writer: Encoder, completion: Completion): void {
  if (completion.type === "ok") {
    writer.byte(kinds.ok);
    writer.value(completion.value);
    return;
  }
  const { step, code, details, message } = completion;
  writer.byte(step === undefined ? kinds.rejected : kinds.rejectedAtStep);
  if (step !== undefined) writer.value(step);
  writer.values(code, details, message);
}

/** Writes a successful completion whose value has already been encoded. */
export function writeEncodedCompletion(writer: Encoder, value: Uint8Array): void {
  writer.byte(kinds.ok);
  writer.raw(value);
}

export function readCompletion(reader: Decoder): Completion {
  const kind = reader.byte();
  if (kind === kinds.ok) return { type: "ok", value: reader.value() };
  if (kind === kinds.rejected) return readRejected(reader);
  if (kind !== kinds.rejectedAtStep) reader.fail(`unknown completion kind ${kind}`);
  const step = reader.wholeNumber(0);
  return { ...readRejected(reader), step };
}

function readRejected(reader: Decoder): Rejected {
  const rejected = { type: "rejected", code: reader.string(), details: reader.value() } as const;
  const message = reader.value();
  return typeof message === "string" ? { ...rejected, message } : rejected;
}

/** Converts a rejection into the error that is thrown to the caller. */
export function errorOf(rejected: Rejected): QuorateError {
  const error = errorOfCall(rejected);
  const { step } = rejected;
  if (step === undefined) return error;
  const message = `batch step ${step}: ${error.message}`;
  return copyError(error, { message, details: { ...error.details, step } });
}

function errorOfCall({ code, details, message }: Rejected): QuorateError {
  if (message === undefined) return rejectionError(code, details);
  const named =
    typeof details === "object" ? Object.fromEntries(Object.entries(details ?? {})) : {};
  return new QuorateError({ code, message, details: named });
}
