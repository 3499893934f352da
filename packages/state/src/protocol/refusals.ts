// Tells Quorate's own *refusals*, such as a full state or disk, from a call's real result. A
// refusal says nothing about the call itself, so a retry with the same idempotency key tries the
// call again.

import { Decoder } from "../data/decoder.ts";
import { type Completion, readCompletion, type Rejected } from "./completion.ts";

/** Quorate reports these, but they're the result of the call's own input or code. */
const causedByCall = new Set([
  "QUORATE_COMMAND_FAILED",
  "QUORATE_INPUT_INVALID",
  "QUORATE_KEY_REUSED",
  "QUORATE_POISON_COMMAND",
  "QUORATE_SQL_REJECTED",
  "QUORATE_TOO_LARGE",
]);
/** SQLite's other errors, such as a constraint violation, are the result of the statement. */
const causedByHost = /^SQLITE_(?:BUSY|CANTOPEN|CORRUPT|FULL|IOERR|NOMEM|NOTADB|PROTOCOL)/;

/**
 * Returns the refusal in a completion, if it has one and the request had no effect. A batch in
 * which any call succeeded therefore never counts as refused.
 */
export function refusalIn(completion: Completion, isBatch: boolean): Rejected | undefined {
  if (completion.type === "rejected") return isRefusal(completion) ? completion : undefined;
  if (!isBatch || !(completion.value instanceof Uint8Array)) return undefined;
  const reader = new Decoder(completion.value);
  let refusal: Rejected | undefined;
  while (!reader.isAtEnd) {
    const each = readCompletion(reader);
    if (each.type === "ok") return undefined;
    if (isRefusal(each)) refusal ??= each;
  }
  return refusal;
}

function isRefusal({ code, message, details }: Rejected): boolean {
  const fields: Record<string, unknown> = Object(details);
  if (message === undefined) return isRefusalByLocks(code, fields);
  // A SQL script keeps the changes that it made before it failed, so it mustn't run again.
  if (fields["outcome"] === "unknown") return false;
  return code.startsWith("QUORATE_") ? !causedByCall.has(code) : causedByHost.test(code);
}

/**
 * Locks and jobs are ordinary commands, so their refusals look like an application's rejections.
 */
function isRefusalByLocks(code: string, details: object): boolean {
  if (code === "QUORATE_BUSY") return "maxClaims" in details || "maxRunning" in details;
  return code === "QUORATE_CLOCK_AHEAD" || code === "QUORATE_JOB_BLOCKED";
}
