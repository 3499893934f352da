// The completion of a request as the call layer carries it: a result, or an error as a rejection.

import { QuorateError } from "@quorate/contracts";
import type { Data } from "@quorate/state";
import { type Completion, encodeCompletion, rejectedWith } from "@quorate/state/protocol";

type Fields = Pick<QuorateError, "hint" | "outcome" | "retryable"> & {
  readonly details: Record<string, Data>;
};

/** SQLite quotes values of any size in its errors. The log and every node's memory get them. */
const MAX_MESSAGE_LENGTH = 4096;

export function ok(value: Data | undefined): Uint8Array {
  return encodeCompletion({ type: "ok", value });
}

export function failed(error: QuorateError): Uint8Array {
  const { code, message, hint, outcome, retryable, details } = error;
  const scalars = Object.entries(details).filter(([, value]) => Object(value) !== value);
  // The filter has left only strings, numbers and the like.
  const fields: Fields = {
    hint,
    outcome,
    retryable,
    details: Object.fromEntries(scalars) as Fields["details"],
  };
  return encodeCompletion(rejectedWith(code, shortened(message), fields));
}

function shortened(message: string): string {
  if (message.length <= MAX_MESSAGE_LENGTH) return message;
  return `${message.slice(0, MAX_MESSAGE_LENGTH).toWellFormed()}…`;
}

/** Returns the result, or throws the error that `failed` has encoded. */
export function unwrap(completion: Completion): unknown {
  if (completion.type === "ok") return completion.value;
  const { code, message = code } = completion;
  // A rejection by the call layer has other facts, and gets the hint of its code.
  const fields: Partial<Fields> = Object(completion.details);
  throw new QuorateError({ ...fields, code, message });
}
