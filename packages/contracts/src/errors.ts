// The one error shape of all packages: a stable code, a message and a remedy. Recognise errors by `code`, never by
// `instanceof`: two copies of a package may be installed side by side.

import { errorCatalogue, type ErrorCode } from "./error-catalogue.ts";

/** Whether the operation that failed may have taken effect: `none` = it has not and never will. */
export type Outcome = "none" | "unknown";

/** The parts of a `QuorateError`. */
export type ErrorFacts<Code extends string = string> = {
  /**
   * Stable identifier. A code that begins with `QUORATE_` compiles only if `errorCatalogue` has it:
   * with a mistyped code, a node would not recognise a full disk, for example. For the codes of
   * another catalogue, write `new QuorateError<string>(…)`.
   */
  readonly code: Code extends `QUORATE_${string}` ? ErrorCode : Code;
  /** Describes the failure, with names and numbers. */
  readonly message: string;
  /** The remedy. Default: that of the catalogue. */
  readonly hint?: string;
  /** True if the same call may succeed later without any change. Default: as in the catalogue, or else false. */
  readonly retryable?: boolean;
  /** Default: as in the catalogue, or else `none`. */
  readonly outcome?: Outcome;
  /** Further facts for programs, for example `{ leaderId: "n2" }`. */
  readonly details?: Readonly<Record<string, unknown>>;
  readonly cause?: unknown;
};

/** An expected failure with a code and a remedy. */
export class QuorateError<Code extends string = string> extends Error {
  readonly code: string;
  readonly hint: string;
  readonly retryable: boolean;
  readonly outcome: Outcome;
  readonly details: Readonly<Record<string, unknown>>;

  constructor(facts: ErrorFacts<Code>) {
    super(facts.message, facts.cause === undefined ? undefined : { cause: facts.cause });
    this.name = "QuorateError";
    this.code = facts.code;
    const description = Object.hasOwn(errorCatalogue, facts.code)
      ? errorCatalogue[facts.code]
      : undefined;
    this.hint = facts.hint ?? description?.hint ?? "";
    this.retryable = facts.retryable ?? description?.retryable ?? false;
    this.outcome = facts.outcome ?? description?.outcome ?? "none";
    this.details = facts.details ?? {};
  }
}

/** Returns the last error in the chain of causes. Its stack shows where the failure began. */
export function rootCauseOf(error: Error): Error {
  return error instanceof Error && error.cause instanceof Error ? rootCauseOf(error.cause) : error;
}

/** The `code` of anything that was thrown, or undefined if it has none. Works for system errors (`ENOSPC`) too. */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/** The message of anything that was thrown. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns true for an error with a `QUORATE_…` code, including errors created by another copy of this package. */
export function isQuorateError(error: unknown): error is QuorateError {
  return codeOf(error)?.startsWith("QUORATE_") === true;
}
