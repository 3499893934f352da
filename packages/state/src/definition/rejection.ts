// Rejections. A command returns a rejection for an expected failure, such as "out of stock", and
// then has no effect. The code and the details are part of the command's type, so callers get them
// typed.

import { codeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

// The symbol is registered, because a definition may come from a library that has its own copy of
// this package.
const mark: unique symbol = Symbol.for("quorate.rejection") as never;

/** A rejection as a command returns it. */
export type Rejection<Code extends string = string, Details = unknown> = {
  readonly [mark]: true;
  readonly code: Code;
  readonly details: Details;
};

/** The rejections that the running command has made, and has not passed to `isRejection`. */
let unchecked: Rejection[] | undefined;

/**
 * Ends a command without effect. Its writes are undone, and its caller gets an error with `code`.
 *
 * Return the rejection, so that its type reaches the callers. A helper function may also throw it.
 * A command that makes a rejection and then returns a result fails, unless it has passed it to
 * `isRejection`.
 *
 * @param details Plain data for the caller, who gets it from `rejectionOf`.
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

/** Returns true for a rejection, such as the result of a command that was called as a function. */
export function isRejection(value: unknown): value is Rejection {
  if (typeof value !== "object" || value === null || !(mark in value)) return false;
  unchecked = unchecked?.filter((made) => made !== value);
  return true;
}

/**
 * Runs a command, and returns its result or its rejection, whether that was returned or thrown.
 *
 * Throws if the command has overlooked a rejection. A transfer that overlooks the rejection of its
 * debit would otherwise commit its credit alone.
 */
export function resultOrRejection(command: () => unknown): unknown {
  unchecked = [];
  try {
    const returned = command();
    const overlooked = unchecked?.[0];
    if (overlooked === undefined || isRejection(returned)) return returned;
    throw new Error(
      `the rejection ${overlooked.code} was ignored: return it, or check it with isRejection to go on`,
    );
  } catch (error) {
    if (isRejection(error)) return error;
    throw error;
  } finally {
    unchecked = undefined;
  }
}

/** The code and the details of a rejection, as its caller gets them. */
export type RejectionDetails<R> =
  R extends Rejection<infer Code, infer Details>
    ? { readonly code: Code; readonly details: Details }
    : never;

/** The rejections of a state's or a definition's commands. */
export type RejectionsOf<S> = S extends { readonly commands: infer C }
  ? {
      [Name in keyof C]: C[Name] extends (...args: never) => infer Result
        ? RejectionDetails<Extract<Result, Rejection>>
        : never;
    }[keyof C]
  : { [Name in keyof S]: RejectionsOf<S[Name]> }[keyof S];

/**
 * Returns the code and the details if a call failed because its command rejected it. Returns
 * undefined for every other error.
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

/** Returns the error that a caller gets when the command has rejected its call. */
export function rejectionError(code: string, details: unknown): QuorateError {
  const reason = details === undefined ? code : `${code} ${describe(details)}`;
  return new QuorateError({
    code,
    message: `the command rejected the call: ${reason}`,
    hint: "nothing was changed; rejectionOf(error) returns the details with their types",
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
