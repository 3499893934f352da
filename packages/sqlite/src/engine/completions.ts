// Converts between a request's result or error and the completion format used by the call layer,
// which carries errors as rejections.

import { QuorateError } from "@quorate/contracts";
import type { Data } from "@quorate/state";
import { type Completion, encodeCompletion, rejectedWith } from "@quorate/state/protocol";

type Fields = Pick<QuorateError, "hint" | "outcome" | "retryable"> & {
  readonly details: Record<string, Data>;
};

/**
 * SQLite error messages can quote arbitrarily large values. We truncate them because they're stored
 * in the log and in every node's memory.
 */
const MAX_MESSAGE_LENGTH = 4096;

export function ok(value: Data | undefined): Uint8Array {
  return encodeCompletion({ type: "ok", value });
}

export function failed(error: QuorateError): Uint8Array {
  const { code, message, hint, outcome, retryable, details } = error;
  const scalars = Object.entries(details).filter(([, value]) => Object(value) !== value);
  // The cast is safe because the filter only keeps primitive values.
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

/** Returns a completion's result, or throws the error encoded by `failed`. */
export function unwrap(completion: Completion): unknown {
  if (completion.type === "ok") return completion.value;
  const { code, message = code } = completion;
  // Rejections from the call layer itself have different details, so they fall back to the default
  // hint for their code.
  const fields: Partial<Fields> = Object(completion.details);
  throw new QuorateError({ ...fields, code, message });
}
