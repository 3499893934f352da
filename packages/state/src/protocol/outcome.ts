// The outcome of a call, which is an answer or a rejection, and its bytes. The log, the answers
// that are stored for retries, and the messages to callers all contain the same bytes.
//
//   answered   0 · answer
//   rejected    1 · code · details · message

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import type { Data } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf, type Encoder } from "../data/encoder.ts";
import { rejectionError } from "../definition/rejection.ts";

/** The outcome of a call that had no effect. */
export type Rejected = {
  readonly type: "rejected";
  readonly code: string;
  readonly details: Data | undefined;
  /** Present if Quorate has rejected the call, and absent if the command has. */
  readonly message?: string;
};

export type CallOutcome =
  | { readonly type: "answered"; readonly answer: Data | undefined }
  | Rejected;

const kinds = { answered: 0, rejected: 1 } as const;

/** The bytes of the most frequent outcome, encoded once. */
const withoutAnswer = bytesOf((writer) => writer.values(kinds.answered, undefined));

/** Returns a rejection by Quorate itself. Its caller gets `details` with the error. */
export function rejectedOutcome(
  code: string,
  message: string,
  details: { readonly [name: string]: Data } = {},
): Rejected {
  return { type: "rejected", code, details, message: message.toWellFormed() };
}

/**
 * Returns true for a rejection that a leader with another release of the application might not
 * give.
 */
export function dependsOnRelease(outcome: CallOutcome): boolean {
  if (outcome.type === "answered" || outcome.message === undefined) return false;
  return (
    fullCodeOf(outcome) === "QUORATE_NOT_DEFINED/command" ||
    outcome.code === "QUORATE_RELEASE_OUTDATED"
  );
}

/** Returns the bytes of an outcome. They may share a buffer with other results. */
export function encodeOutcome(outcome: CallOutcome): Uint8Array {
  if (outcome.type === "answered" && outcome.answer === undefined) return withoutAnswer;
  return bytesOf((writer) => writeOutcome(writer, outcome));
}

export function decodeOutcome(bytes: Uint8Array): CallOutcome {
  return readOutcome(new Decoder(bytes));
}

/**
 * Reads the answer of a batch or a bundle, which holds the outcomes of its calls.
 *
 * Throws `QUORATE_RESPONSE_INVALID` if the answer is malformed or has fewer than `minCount`
 * outcomes. The calls may have taken effect, so that error has the outcome `unknown`.
 */
export function decodeOutcomes(answer: unknown, minCount: number): CallOutcome[] {
  try {
    if (!(answer instanceof Uint8Array)) {
      throw new TypeError("the answer does not consist of bytes");
    }
    const reader = new Decoder(answer);
    const outcomes: CallOutcome[] = [];
    while (!reader.isAtEnd || outcomes.length < minCount) outcomes.push(readOutcome(reader));
    return outcomes;
  } catch (cause) {
    const message = "the answer to several calls cannot be read";
    throw new QuorateError({
      code: "QUORATE_RESPONSE_INVALID",
      message,
      outcome: "unknown",
      cause,
    });
  }
}

export function writeOutcome(writer: Encoder, outcome: CallOutcome): void {
  writer.byte(kinds[outcome.type]);
  if (outcome.type === "answered") {
    writer.value(outcome.answer);
  } else {
    writer.values(outcome.code, outcome.details, outcome.message);
  }
}

export function readOutcome(reader: Decoder): CallOutcome {
  const kind = reader.byte();
  if (kind === kinds.answered) return { type: "answered", answer: reader.value() };
  if (kind !== kinds.rejected) reader.fail(`unknown kind of outcome ${kind}`);
  const rejected = { type: "rejected", code: reader.string(), details: reader.value() } as const;
  const message = reader.value();
  return typeof message === "string" ? { ...rejected, message } : rejected;
}

/** Returns the error that a caller gets for a rejection. */
export function errorOf({ code, details, message }: Rejected): QuorateError {
  if (message === undefined) return rejectionError(code, details);
  const named =
    typeof details === "object" ? Object.fromEntries(Object.entries(details ?? {})) : {};
  return new QuorateError({ code, message, details: named });
}
