// The ways in which Quorate refuses a call, and the text for an error of a command.

import { QuorateError } from "@quorate/contracts";
import type { Data } from "../data/plain-data.ts";
import { type Refused, rejection } from "../protocol/outcome.ts";

/** An error that a command threw. It is a defect of the command. */
export type CommandFailure = {
  /** The definition and the command: `counters.add`. */
  readonly path: string;
  readonly error: unknown;
};

/** Ends a call with its own code, whereas any other error becomes `QUORATE_COMMAND_FAILED`. */
export class Rejected extends QuorateError {
  readonly #outcome: Refused;

  constructor(code: string, message: string, details: { readonly [name: string]: Data }) {
    super({ code, message, details });
    this.#outcome = rejection(code, message, details);
  }

  /** Unlike `instanceof`, this runs no trap of a proxy that a command has thrown. */
  static outcomeOf(error: unknown): Refused | undefined {
    const isRejected = typeof error === "object" && error !== null && #outcome in error;
    return isRejected ? error.#outcome : undefined;
  }
}

/** Outcomes are logged and kept, so text from users and callers is cut to this length. */
const MAX_TEXT_LENGTH = 300;

export function shortened(text: string): string {
  const short = text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
  return short.toWellFormed();
}

export function stateFull(maxBytes: number): Rejected {
  const message = `the write would make the state larger than maxStateBytes (${maxBytes})`;
  return new Rejected("QUORATE_STATE_FULL", message, { maxBytes });
}

export function tooLarge(maxBytes: number): Rejected {
  const message = `the writes and the answer are larger than maxEffectBytes (${maxBytes})`;
  return new Rejected("QUORATE_TOO_LARGE", message, { maxBytes });
}

export function releaseOutdated(missing: readonly string[]): Rejected {
  const message = `this release lacks a breaking migration that has begun: ${missing.join(", ")}`;
  return new Rejected("QUORATE_RELEASE_OUTDATED", message, { missing });
}

export function unknownName(
  kind: "command" | "migration" | "query" | "table",
  name: string,
  known: Iterable<string>,
): Rejected {
  const isRead = kind === "query" || kind === "table";
  const code = isRead ? "QUORATE_QUERY_UNKNOWN" : "QUORATE_COMMAND_UNKNOWN";
  const names = Array.from(known).join(", ") || "none";
  const owner = isRead ? "the member that answered" : "the leader";
  const message = `the release of ${owner} has no ${kind} ${shortened(name)}; it has ${names}`;
  return new Rejected(code, message, {});
}

export function commandFailed({ path, error }: CommandFailure): Refused {
  const message = `the command ${path} threw ${describeError(error)}`;
  return rejection("QUORATE_COMMAND_FAILED", message, { path });
}

/** Throws `QUORATE_STATE_INVALID` if a function of the user has returned a promise. */
export function checkSynchronous(returned: unknown, name: string): void {
  if (typeof returned !== "object" || returned === null) return;
  if (!("then" in returned) || typeof returned.then !== "function") return;
  // The function continues, and fails when it uses a table. Unhandled, that would end the process.
  Promise.resolve(returned).catch(() => {});
  throw new QuorateError({
    code: "QUORATE_STATE_INVALID",
    message: `${name} returned a promise, but must be synchronous`,
    hint: "do the IO first and pass its result as input, or write an outbox table",
  });
}

export function describeError(error: unknown): string {
  try {
    return shortened(String(error));
  } catch {
    return "a value that cannot be converted to a string";
  }
}
