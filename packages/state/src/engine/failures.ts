// Errors for calls that the engine itself rejects, including calls whose command throws. For the
// rejections that commands return deliberately, see `definition/rejection.ts`.

import { QuorateError } from "@quorate/contracts";
import { oneLine } from "@quorate/contracts/internal";
import type { Data } from "../data/plain-data.ts";
import { type Rejected, rejectedWith } from "../protocol/completion.ts";

/** An error thrown by a command, which indicates a bug in that command. */
export type CommandFailure = {
  /** The command's path, such as `counters.add`, or `onRestore` for that hook. */
  readonly path: string;
  readonly error: unknown;
};

/**
 * An error whose code is passed through to the caller. Any other error thrown inside a command is
 * reported as `QUORATE_COMMAND_FAILED`.
 */
export class RejectionError extends QuorateError {
  readonly #completion: Rejected;

  constructor(code: string, message: string, details: { readonly [name: string]: Data }) {
    super({ code, message, details });
    this.#completion = rejectedWith(code, oneLine(message), details);
  }

  /**
   * Returns the rejection if `error` is a `RejectionError`. We avoid `instanceof` because a command
   * could throw a proxy, and the check would trigger its traps.
   */
  static completionOf(error: unknown): Rejected | undefined {
    const isRejected = typeof error === "object" && error !== null && #completion in error;
    return isRejected ? error.#completion : undefined;
  }
}

const MAX_QUOTE_LENGTH = 300;

/**
 * Truncates a user-supplied string for use in a rejection, since rejections are written to the log.
 */
export function shortened(value: string): string {
  const short = value.length > MAX_QUOTE_LENGTH ? `${value.slice(0, MAX_QUOTE_LENGTH)}…` : value;
  return short.toWellFormed();
}

export function stateFull(maxBytes: number): RejectionError {
  const message = `the write would grow the state beyond \`maxStateBytes\` (${maxBytes})`;
  return new RejectionError("QUORATE_STATE_FULL", message, { maxBytes });
}

export function tooLarge(maxBytes: number): RejectionError {
  const message = `the combined size of the writes and the result exceeds \`maxEffectBytes\` (${maxBytes})`;
  return new RejectionError("QUORATE_TOO_LARGE", message, { maxBytes });
}

export function releaseOutdated(missing: readonly string[]): RejectionError {
  const message =
    "this release is missing a breaking migration that has already " +
    `started: ${missing.join(", ")}`;
  return new RejectionError("QUORATE_RELEASE_OUTDATED", message, { missing });
}

export function unknownName(
  kind: "command" | "migration" | "query",
  name: string,
  known: Iterable<string>,
): RejectionError {
  const isRead = kind === "query";
  const reason = isRead ? "query" : "command";
  const names = Array.from(known).join(", ") || "none";
  const owner = isRead ? "the responding node" : "the leader";
  const message = `${kind} "${shortened(name)}" is not defined in ${owner}'s release (available: ${names})`;
  return new RejectionError("QUORATE_NOT_DEFINED", message, { reason });
}

/**
 * This error doesn't list the available tables, because the application may want to hide their
 * names from the caller.
 */
export function unknownTable(name: string): RejectionError {
  const message = `table "${shortened(name)}" is not available in the responding node's release`;
  return new RejectionError("QUORATE_NOT_DEFINED", message, { reason: "query" });
}

export function commandFailed({ path, error }: CommandFailure): Rejected {
  const message = `command "${path}" threw ${oneLine(describeError(error))}`;
  return rejectedWith("QUORATE_COMMAND_FAILED", message, { path });
}

/** Throws `QUORATE_STATE_INVALID` if a user function returned a promise. */
export function checkSynchronous(returned: unknown, name: string): void {
  if (typeof returned !== "object" || returned === null) return;
  if (!("then" in returned) || typeof returned.then !== "function") return;
  // The async function keeps running and will reject the next time it touches a table. Swallow that
  // rejection, because leaving it unhandled would crash the process.
  Promise.resolve(returned).catch(() => {});
  throw new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message: `${name} returned a promise, but it must be synchronous`,
    hint: "do any I/O beforehand and pass the result as input, or write to an outbox table",
  });
}

export function describeError(error: unknown): string {
  try {
    return shortened(String(error));
  } catch {
    return "a value that cannot be converted to a string";
  }
}
