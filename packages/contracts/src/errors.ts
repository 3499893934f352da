// Defines the error class used by all Quorate packages, along with helpers for inspecting thrown
// values.

import {
  descriptionOf,
  type ErrorCode,
  type ErrorReason,
  type Outcome,
} from "./error-catalogue.ts";
import { hideSecrets } from "./hide-secrets.ts";
import { errorPage, siteAddress } from "./site.ts";

/** The errors that may quote a setting, and whose text is therefore searched for secrets. */
const SETTING_CODES = /^QUORATE_(?:OPTIONS|CONFIG|ARGUMENT)_INVALID$/;

/** The fields accepted by the `QuorateError` constructor. */
export type ErrorFields<Code extends string = string> = {
  /**
   * A stable identifier for this kind of failure.
   *
   * Codes that start with `QUORATE_` only compile if they're listed in `errorCatalogue`. Nodes make
   * decisions based on error codes, so a typo could hide a problem such as a full disk. To use a
   * code from a different catalogue, write `new QuorateError<string>(…)`.
   */
  readonly code: Code extends `QUORATE_${string}` ? ErrorCode : Code;
  /** Distinguishes between different causes of the same code. Exposed as `details.reason`. */
  readonly reason?: ErrorReason<Code> | undefined;
  /** A human-readable description of the failure, including the names and values involved. */
  readonly message: string;
  /** How to fix the problem. Defaults to the hint in `errorCatalogue`. */
  readonly hint?: string | undefined;
  /**
   * True if retrying the same call could succeed. Defaults to the value in `errorCatalogue`, or
   * false.
   */
  readonly retryable?: boolean;
  /**
   * Defaults to the value in `errorCatalogue`, or `unknown`. Only pass `none` if you can prove that
   * the operation had no effect.
   */
  readonly outcome?: Outcome;
  /** Machine-readable details, such as `{ leaderId: "n2" }`. */
  readonly details?: Readonly<Record<string, unknown>>;
  readonly cause?: unknown;
};

/**
 * An expected failure, with a stable code and a hint on how to fix it.
 *
 * Check for these errors using `code` or `isQuorateError`. Avoid `instanceof`, which doesn't work
 * if more than one copy of this package is installed.
 */
export class QuorateError<Code extends string = string> extends Error {
  /** A stable identifier, such as `QUORATE_NO_LEADER`. */
  readonly code: string;
  /** Human-readable advice on how to fix the problem. The wording may change in any release. */
  readonly hint: string;
  /** True if retrying the same call could succeed. Check `outcome` before retrying a write. */
  readonly retryable: boolean;
  /** Whether the failed operation may have taken effect. */
  readonly outcome: Outcome;
  /**
   * Machine-readable details, such as `leaderId`. If present, `reason` identifies the specific
   * cause.
   */
  readonly details: Readonly<Record<string, unknown>>;
  /** The URL of the documentation for this error code, if it has a public page. */
  declare readonly docs?: string;

  constructor(given: ErrorFields<Code>) {
    const fields = SETTING_CODES.test(given.code) ? withoutSecrets(given) : given;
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

function withoutSecrets<Code extends string>(fields: ErrorFields<Code>): ErrorFields<Code> {
  const details = Object.entries(fields.details ?? {}).map(([name, value]) => [
    name,
    typeof value === "string" ? hideSecrets(value) : value,
  ]);
  const message = hideSecrets(fields.message);
  return { ...fields, message, details: Object.fromEntries(details) };
}

/**
 * Returns the innermost error in the `cause` chain, whose stack trace shows where the failure
 * originated.
 */
export function rootCauseOf(error: Error): Error {
  return error instanceof Error && error.cause instanceof Error ? rootCauseOf(error.cause) : error;
}

/**
 * Returns the `code` of any thrown value, or undefined if it doesn't have one. This also works for
 * system errors such as `ENOSPC`.
 */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  return typeof error.code === "string" ? error.code : undefined;
}

/**
 * Returns `details.reason` from a Quorate error, or `reason` from a condition, event or HTTP
 * problem response. Returns undefined unless the reason is a single word, such as `secretMismatch`.
 */
export function reasonOf(failure: unknown): string | undefined {
  if (!isQuorateError(failure)) return undefined;
  const { details, reason = Object(details).reason }: Record<string, unknown> = Object(failure);
  return typeof reason === "string" && /^[a-z][A-Za-z]{0,39}$/.test(reason) ? reason : undefined;
}

/**
 * Returns the code and reason in the format used in logs and documentation, such as
 * `QUORATE_TLS_FAILED/required`. Returns just the code if there's no reason, or "" if there's no
 * code.
 */
export function fullCodeOf(failure: unknown): string {
  const code = codeOf(failure) ?? "";
  const reason = reasonOf(failure);
  return reason === undefined ? code : `${code}/${reason}`;
}

/** Returns an error's message. Any other thrown value is converted to a string. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/**
 * Returns true if `error` has a `QUORATE_…` code, even if it was created by a different copy of
 * this package.
 */
export function isQuorateError(error: unknown): error is QuorateError {
  return codeOf(error)?.startsWith("QUORATE_") === true;
}

/**
 * Returns true for a `QuorateError` with any code, such as `SQLITE_BUSY` or a command's rejection,
 * even if it was created by a different copy of this package.
 */
export function isAnyQuorateError(error: unknown): error is QuorateError {
  if (!(error instanceof Error && "outcome" in error)) return false;
  return error instanceof QuorateError || error.name === "QuorateError" || isQuorateError(error);
}
