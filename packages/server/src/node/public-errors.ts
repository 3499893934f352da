// Decides what remote callers are told about an exception, for every route and for the client port.
// An exception's message may quote stored data, so it only goes to the node's log.

import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { copyError, isAnyQuorateError } from "@quorate/contracts/internal";
import {
  type CallResult,
  type Completion,
  decodeCompletions,
  encodeCompletion,
} from "@quorate/state/protocol";

const COMMAND_FAILED = "QUORATE_COMMAND_FAILED";
/** A bundle's result can contain a batch's result, but they don't nest any further. */
const MAX_NESTING = 2;
const HINT = "Check the node's log for the exception. Its stack trace shows what threw it.";

/**
 * Returns an error that's safe to send to clients. Anything but a `QuorateError` is treated as a
 * bug and passed to `onDefect`.
 */
export function publicErrorOf(thrown: unknown, onDefect: (error: unknown) => void): QuorateError {
  if (isAnyQuorateError(thrown)) return withoutExceptionText(thrown);
  onDefect(thrown);
  // The exception could come from either the application or Quorate, so don't blame either one.
  const message = "The request failed with an unexpected exception.";
  return new QuorateError({ code: "QUORATE_INTERNAL", message, hint: HINT, outcome: "unknown" });
}

/** Replaces the error's message if it quotes an exception from a command or `onRestore`. */
export function withoutExceptionText(error: QuorateError): QuorateError {
  if (error.code !== COMMAND_FAILED) return error;
  return copyError(error, { message: failureMessage(error.details) });
}

/** Removes the text of exceptions from a write's result, including batches and bundles. */
export function publicResultOf(result: CallResult): CallResult {
  const completion = publicCompletionOf(result, MAX_NESTING);
  return completion === result ? result : { ...result, ...completion };
}

function publicCompletionOf(completion: Completion, nesting: number): Completion {
  if (completion.type === "rejected") {
    // A command's deliberate rejections never have a message.
    if (completion.code !== COMMAND_FAILED || completion.message === undefined) return completion;
    return { ...completion, message: failureMessage(Object(completion.details)) };
  }
  if (nesting === 0 || !(completion.value instanceof Uint8Array)) return completion;
  const parts = completionsToCheck(completion.value);
  const publicParts = parts.map((part) => publicCompletionOf(part, nesting - 1));
  if (publicParts.every((part, at) => part === parts[at])) return completion;
  return { type: "ok", value: Buffer.concat(publicParts.map(encodeCompletion)) };
}

/**
 * Decodes the result of a batch or bundle, if it mentions a failed command. We can't go by the kind
 * of request, because a retry gets the cached result of the first attempt whatever it contains.
 */
function completionsToCheck(value: Uint8Array): readonly Completion[] {
  const bytes = Buffer.from(value.buffer, value.byteOffset, value.length);
  if (!bytes.includes(COMMAND_FAILED)) return [];
  try {
    return decodeCompletions(value, 1);
  } catch {
    // These are a command's own bytes.
    return [];
  }
}

function failureMessage(details: QuorateError["details"]): string {
  const problem =
    fullCodeOf({ code: COMMAND_FAILED, details }) === `${COMMAND_FAILED}/onRestore`
      ? "Writes are being rejected because `onRestore` threw an error"
      : `Command "${String(details["path"])}" threw an error`;
  return `${problem}. See the leader's log for details.`;
}
