// The outcome of a call, which is an answer or a refusal, and its bytes. The log, the answers that
// are stored for repetitions, and the messages to callers all contain the same bytes.
//
//   answered   0 · answer
//   refused    1 · code · facts · message

import { QuorateError } from "@quorate/contracts";
import type { Data } from "../data/plain-data.ts";
import { DataReader } from "../data/reader.ts";
import { bytesOf, type DataWriter } from "../data/writer.ts";
import { refusalError } from "../definition/refusal.ts";

/** The outcome of a call that had no effect. */
export type Refused = {
  readonly type: "refused";
  readonly code: string;
  readonly facts: Data | undefined;
  /** Present if Quorate has refused the call, and absent if the command has. */
  readonly message?: string;
};

export type CallOutcome =
  | { readonly type: "answered"; readonly answer: Data | undefined }
  | Refused;

const kinds = { answered: 0, refused: 1 } as const;

/** The bytes of the most frequent outcome, encoded once. */
const withoutAnswer = bytesOf((writer) => writer.values(kinds.answered, undefined));

/** Returns a refusal by Quorate itself. Its caller gets `facts` as the details of the error. */
export function rejection(
  code: string,
  message: string,
  facts: { readonly [name: string]: Data } = {},
): Refused {
  return { type: "refused", code, facts, message: message.toWellFormed() };
}

/**
 * Returns true for a refusal that a leader with another release of the application might not give.
 */
export function dependsOnRelease(outcome: CallOutcome): boolean {
  if (outcome.type === "answered" || outcome.message === undefined) return false;
  return outcome.code === "QUORATE_COMMAND_UNKNOWN" || outcome.code === "QUORATE_RELEASE_OUTDATED";
}

/** Returns the bytes of an outcome. They may share a buffer with other results. */
export function encodeOutcome(outcome: CallOutcome): Uint8Array {
  if (outcome.type === "answered" && outcome.answer === undefined) return withoutAnswer;
  return bytesOf((writer) => writeOutcome(writer, outcome));
}

export function decodeOutcome(bytes: Uint8Array): CallOutcome {
  return readOutcome(new DataReader(bytes));
}

/**
 * Reads the answer of a batch or a bundle, which holds the outcomes of its calls.
 *
 * Throws `QUORATE_ANSWER_INVALID` if the answer is malformed or has fewer than `minCount` outcomes.
 * The calls may have taken effect, so that error has the outcome `unknown`.
 */
export function decodeOutcomes(answer: unknown, minCount: number): CallOutcome[] {
  try {
    if (!(answer instanceof Uint8Array)) {
      throw new TypeError("the answer does not consist of bytes");
    }
    const reader = new DataReader(answer);
    const outcomes: CallOutcome[] = [];
    while (!reader.isAtEnd || outcomes.length < minCount) outcomes.push(readOutcome(reader));
    return outcomes;
  } catch (cause) {
    const message = "the answer to several calls cannot be read";
    throw new QuorateError({ code: "QUORATE_ANSWER_INVALID", message, outcome: "unknown", cause });
  }
}

export function writeOutcome(writer: DataWriter, outcome: CallOutcome): void {
  writer.byte(kinds[outcome.type]);
  if (outcome.type === "answered") {
    writer.value(outcome.answer);
  } else {
    writer.values(outcome.code, outcome.facts, outcome.message);
  }
}

export function readOutcome(reader: DataReader): CallOutcome {
  const kind = reader.byte();
  if (kind === kinds.answered) return { type: "answered", answer: reader.value() };
  if (kind !== kinds.refused) reader.fail(`unknown kind of outcome ${kind}`);
  const refused = { type: "refused", code: reader.string(), facts: reader.value() } as const;
  const message = reader.value();
  return typeof message === "string" ? { ...refused, message } : refused;
}

/** Returns the error that a caller gets for a refusal. */
export function errorOf({ code, facts, message }: Refused): QuorateError {
  if (message === undefined) return refusalError(code, facts);
  const details = typeof facts === "object" ? Object.fromEntries(Object.entries(facts ?? {})) : {};
  return new QuorateError({ code, message, details });
}
