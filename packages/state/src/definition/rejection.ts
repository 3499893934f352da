// A command returns a rejection to report an expected failure, such as "out of stock", and discard
// its writes. The rejection's code and details are part of the command's return type, so they're
// typed for callers too.

import { codeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { oneLine } from "@quorate/contracts/internal";

// Use the global symbol registry, because a definition may come from a library that has its own
// copy of this package.
const mark: unique symbol = Symbol.for("quorate.rejection") as never;

/** The value that a command returns to reject a call. */
export type Rejection<Code extends string = string, Details = unknown> = {
  readonly [mark]: true;
  readonly code: Code;
  readonly details: Details;
};

/** Rejections that the running command has created but hasn't yet checked with `isRejection`. */
let unchecked: Rejection[] | undefined;

/**
 * Rejects the current call. The command's writes are rolled back and the caller gets an error with
 * the given `code`.
 *
 * Return the rejection from your command so that callers can see its type. Helper functions may
 * also throw it. If a command creates a rejection but goes on to return a normal result, the call
 * fails, unless the command has checked the rejection with `isRejection`.
 *
 * @param details Plain data that the caller can retrieve with `rejectionOf`.
 * @example
 * if (stock === 0) return rejection("OUT_OF_STOCK", { item });
 */
export function rejection<const Code extends string>(code: Code): Rejection<Code, undefined>;
export function rejection<const Code extends string, Details>(
  code: Code,
  details: Details,
): Rejection<Code, Details>;
export function rejection(code: string, details?: unknown): Rejection {
  checkArgument(schema.text, "code", code);
  const made: Rejection = { [mark]: true, code, details };
  unchecked?.push(made);
  return made;
}

/**
 * Returns true if `value` is a rejection. Use this to check the result when one command calls
 * another directly.
 */
export function isRejection(value: unknown): value is Rejection {
  if (typeof value !== "object" || value === null || !(mark in value)) return false;
  unchecked = unchecked?.filter((made) => made !== value);
  return true;
}

/**
 * Runs a command and returns its result, or the rejection that it returned or threw.
 *
 * Throws if the command ignored a rejection. Otherwise, for example, a transfer that didn't notice
 * its debit had been rejected would still commit the credit.
 */
export function resultOrRejection(command: () => unknown): unknown {
  unchecked = [];
  try {
    const returned = command();
    const overlooked = unchecked?.[0];
    if (overlooked === undefined || isRejection(returned)) return returned;
    throw new Error(
      `rejection ${overlooked.code} was ignored; either return it, or check it with ` +
        "`isRejection` before continuing",
    );
  } catch (error) {
    if (isRejection(error)) return error;
    throw error;
  } finally {
    unchecked = undefined;
  }
}

/** A rejection's code and details, as seen by the caller. */
export type RejectionDetails<R> =
  R extends Rejection<infer Code, infer Details>
    ? { readonly code: Code; readonly details: Details }
    : never;

/** All the rejections that the commands in a state or definition can return. */
export type RejectionsOf<S> = S extends { readonly commands: infer C }
  ? {
      [Name in keyof C]: C[Name] extends (...args: never) => infer Result
        ? RejectionDetails<Extract<Result, Rejection>>
        : never;
    }[keyof C]
  : { [Name in keyof S]: RejectionsOf<S[Name]> }[keyof S];

/**
 * Returns the rejection's code and details if a call failed because the command rejected it, or
 * undefined for any other error.
 *
 * @example
 * const rejected = rejectionOf<typeof shop>(error);
 * if (rejected?.code === "OUT_OF_STOCK") console.log(rejected.details.item);
 */
export function rejectionOf<S>(error: unknown): RejectionsOf<S> | undefined {
  const code = codeOf(error);
  if (code === undefined || !hasProperty(error, "details")) return undefined;
  const { details } = error;
  if (!hasProperty(details, "rejection")) return undefined;
  return { code, details: details.rejection } as RejectionsOf<S>; // see `rejectionError`
}

/** Builds the error that a caller sees when a command rejects its call. */
export function rejectionError(code: string, details: unknown): QuorateError {
  const reason = details === undefined ? code : `${code} ${describe(details)}`;
  return new QuorateError({
    code,
    message: `the command rejected the call: ${oneLine(reason)}`,
    hint: "nothing was changed; use `rejectionOf(error)` to get the typed details",
    details: { rejection: details },
    outcome: "none",
  });
}

function hasProperty<Name extends string>(
  value: unknown,
  name: Name,
): value is Record<Name, unknown> {
  return typeof value === "object" && value !== null && name in value;
}

function describe(details: unknown): string {
  return JSON.stringify(details, (_name, value: unknown) =>
    typeof value === "bigint" ? String(value) : value,
  );
}
