// The error class of all packages, and functions that inspect any thrown value.

import {
  descriptionOf,
  type ErrorCode,
  type ErrorReason,
  type Outcome,
} from "./error-catalogue.ts";
import { errorPage, siteAddress } from "./site.ts";

/** The argument of the constructor of `QuorateError`. */
export type ErrorFields<Code extends string = string> = {
  /**
   * A stable identifier of the failure.
   *
   * A code that begins with `QUORATE_` compiles only if `errorCatalogue` lists it. Nodes act on
   * codes, so a mistyped code could hide a full disk, for example. To use a code of another
   * catalogue, write `new QuorateError<string>(…)`.
   */
  readonly code: Code extends `QUORATE_${string}` ? ErrorCode : Code;
  /** Distinguishes the causes of one code. It becomes `details.reason`. */
  readonly reason?: ErrorReason<Code> | undefined;
  /** Describes the failure, with names and numbers. */
  readonly message: string;
  /** The remedy. Default: the hint in `errorCatalogue`. */
  readonly hint?: string | undefined;
  /** True if the same call may succeed later. Default: the value in `errorCatalogue`, or false. */
  readonly retryable?: boolean;
  /** Default: the value in `errorCatalogue`, or `unknown`. Pass `none` only with a proof. */
  readonly outcome?: Outcome;
  /** Further details for programs, for example `{ leaderId: "n2" }`. */
  readonly details?: Readonly<Record<string, unknown>>;
  readonly cause?: unknown;
};

/**
 * An expected failure, with a stable code and a remedy.
 *
 * Recognise errors by `code` or with `isQuorateError`. `instanceof` fails if two copies of this
 * package are installed side by side.
 */
export class QuorateError<Code extends string = string> extends Error {
  /** A stable identifier, such as `QUORATE_NO_LEADER`. */
  readonly code: string;
  /** The remedy, for people. Its wording may change in any release. */
  readonly hint: string;
  /** True if the same call may succeed later. Check `outcome` before you retry a write. */
  readonly retryable: boolean;
  /** Whether the failed operation may have taken effect. */
  readonly outcome: Outcome;
  /** Further details for programs, such as `leaderId`. `reason` names one cause of the code. */
  readonly details: Readonly<Record<string, unknown>>;
  /** The address of the page that explains the code. Absent if there is no public page. */
  declare readonly docs?: string;

  constructor(fields: ErrorFields<Code>) {
    super(fields.message, fields.cause === undefined ? undefined : { cause: fields.cause });
    this.name = "QuorateError";
    this.code = fields.code;
    const { reason, details = {} } = fields;
    this.details = reason === undefined ? details : { ...details, reason };
    const description = descriptionOf(fullCodeOf(fields));
    this.hint = fields.hint ?? description?.hint ?? "";
    this.retryable = fields.retryable ?? description?.retryable ?? false;
    this.outcome = fields.outcome ?? description?.outcome ?? "unknown";
    const docs = errorPage(fields.code, siteAddress);
    if (docs !== undefined) this.docs = docs;
  }
}

/** Returns the last error in the chain of causes. Its stack shows where the failure began. */
export function rootCauseOf(error: Error): Error {
  return error instanceof Error && error.cause instanceof Error ? rootCauseOf(error.cause) : error;
}

/**
 * Returns the `code` of any thrown value, or undefined if the value has no code. System errors such
 * as `ENOSPC` have codes too.
 */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/**
 * Returns `details.reason` of an error of Quorate, or `reason` of a condition, an event or an HTTP
 * problem. Returns undefined unless that is one word, such as `secretMismatch`.
 */
export function reasonOf(failure: unknown): string | undefined {
  if (!isQuorateError(failure)) return undefined;
  const { details, reason = Object(details).reason }: Record<string, unknown> = Object(failure);
  return typeof reason === "string" && /^[a-z][A-Za-z]{0,39}$/.test(reason) ? reason : undefined;
}

/**
 * Returns the code with its reason, as logs and guides write them: for example
 * `QUORATE_TLS_FAILED/required`. Returns only the code without a reason, and "" without a code.
 */
export function fullCodeOf(failure: unknown): string {
  const code = codeOf(failure) ?? "";
  const reason = reasonOf(failure);
  return reason === undefined ? code : `${code}/${reason}`;
}

/** Returns the message of an error, or any other thrown value as a string. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/**
 * Returns true for an error with a `QUORATE_…` code, including errors created by another copy of
 * this package.
 */
export function isQuorateError(error: unknown): error is QuorateError {
  return codeOf(error)?.startsWith("QUORATE_") === true;
}
