// How a call ended, and the bytes of that. The log, the kept answers and the messages to callers
// all contain these bytes.

import { QuorateError } from "@quorate/contracts";
import type { Data } from "../data/plain-data.ts";
import { bytesOf, DataReader, type DataWriter } from "../data/encoding.ts";
import { refusalError } from "../definition/refusal.ts";

/** The call changed nothing. */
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

/** The outcome of most commands. */
const withoutAnswer = bytesOf((writer) => writer.values(kinds.answered, undefined));

/** Returns a refusal by Quorate itself. Its caller gets `facts` as the details of the error. */
export function rejection(
  code: string,
  message: string,
  facts: { readonly [name: string]: Data } = {},
): Refused {
  return { type: "refused", code, facts, message: message.toWellFormed() };
}

/** Returns true for a refusal that a leader of another release may not repeat. */
export function dependsOnRelease(outcome: CallOutcome): boolean {
  if (outcome.type === "answered" || outcome.message === undefined) return false;
  return outcome.code === "QUORATE_COMMAND_UNKNOWN" || outcome.code === "QUORATE_RELEASE_OUTDATED";
}

/** The bytes may share a buffer with others. */
export function encodeOutcome(outcome: CallOutcome): Uint8Array {
  if (outcome.type === "answered" && outcome.answer === undefined) return withoutAnswer;
  return bytesOf((writer) => writeOutcome(writer, outcome));
}

export function decodeOutcome(bytes: Uint8Array): CallOutcome {
  return readOutcome(new DataReader(bytes));
}

export function writeOutcome(writer: DataWriter, outcome: CallOutcome): void {
  writer.byte(kinds[outcome.type]);
  if (outcome.type === "answered") writer.value(outcome.answer);
  else writer.values(outcome.code, outcome.facts, outcome.message);
}

export function readOutcome(reader: DataReader): CallOutcome {
  const kind = reader.byte();
  if (kind === kinds.answered) return { type: "answered", answer: reader.value() };
  if (kind !== kinds.refused) reader.fail(`unknown kind of outcome ${kind}`);
  const refused = { type: "refused", code: reader.text(), facts: reader.value() } as const;
  const message = reader.value();
  return typeof message === "string" ? { ...refused, message } : refused;
}

/** Returns the error that a caller gets for a refusal. */
export function errorOf({ code, facts, message }: Refused): QuorateError {
  if (message === undefined) return refusalError(code, facts);
  const details = typeof facts === "object" ? Object.fromEntries(Object.entries(facts ?? {})) : {};
  return new QuorateError({ code, message, details });
}
