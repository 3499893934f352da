// Refusals. A command returns a refusal for an expected failure, such as "out of stock", and then
// has no effect. The code and the facts are part of the command's type, so callers get them typed.

import { codeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";

// The symbol is registered, because a definition may come from a library that has its own copy of
// this package.
const mark: unique symbol = Symbol.for("quorate.refusal") as never;

/** A refusal as a command returns it. */
export type Refusal<Code extends string = string, Facts = unknown> = {
  readonly [mark]: true;
  readonly code: Code;
  readonly facts: Facts;
};

/** The refusals that the running command has made, and has not passed to `isRefusal`. */
let unchecked: Refusal[] | undefined;

/**
 * Ends a command without effect. Its writes are undone, and its caller gets an error with `code`.
 *
 * Return the refusal, so that its type reaches the callers. A helper function may also throw it.
 * A command that makes a refusal and then answers fails, unless it has passed it to `isRefusal`.
 *
 * @param facts Plain data for the caller, who gets it from `refusalOf`.
 * @example
 * if (stock === 0) return refusal("OUT_OF_STOCK", { item });
 */
export function refusal<const Code extends string>(code: Code): Refusal<Code, undefined>;
export function refusal<const Code extends string, Facts>(
  code: Code,
  facts: Facts,
): Refusal<Code, Facts>;
export function refusal(code: string, facts?: unknown): Refusal {
  checkArgument(shape.text, "code", code);
  const made: Refusal = { [mark]: true, code, facts };
  unchecked?.push(made);
  return made;
}

/** Returns true for a refusal, such as the result of a command that was called as a function. */
export function isRefusal(value: unknown): value is Refusal {
  if (typeof value !== "object" || value === null || !(mark in value)) return false;
  unchecked = unchecked?.filter((made) => made !== value);
  return true;
}

/**
 * Runs a command, and returns its answer or its refusal, whether that was returned or thrown.
 *
 * Throws if the command has overlooked a refusal. A transfer that overlooks the refusal of its
 * debit would otherwise commit its credit alone.
 */
export function answerOrRefusal(command: () => unknown): unknown {
  unchecked = [];
  try {
    const returned = command();
    const overlooked = unchecked?.[0];
    if (overlooked === undefined || isRefusal(returned)) return returned;
    throw new Error(
      `the refusal ${overlooked.code} was ignored: return it, or check it with isRefusal to go on`,
    );
  } catch (error) {
    if (isRefusal(error)) return error;
    throw error;
  } finally {
    unchecked = undefined;
  }
}

/** The code and the facts of a refusal, as its caller gets them. */
export type RefusalFacts<R> =
  R extends Refusal<infer Code, infer Facts>
    ? { readonly code: Code; readonly facts: Facts }
    : never;

/** The refusals of a state's or a definition's commands. */
export type RefusalsOf<S> = S extends { readonly commands: infer C }
  ? {
      [Name in keyof C]: C[Name] extends (...args: never) => infer Result
        ? RefusalFacts<Extract<Result, Refusal>>
        : never;
    }[keyof C]
  : { [Name in keyof S]: RefusalsOf<S[Name]> }[keyof S];

/**
 * Returns the code and the facts if a call failed because its command refused it. Returns undefined
 * for every other error.
 *
 * @example
 * const refused = refusalOf<typeof shop>(error);
 * if (refused?.code === "OUT_OF_STOCK") console.log(refused.facts.item);
 */
export function refusalOf<S>(error: unknown): RefusalsOf<S> | undefined {
  const code = codeOf(error);
  if (code === undefined || !hasProperty(error, "details")) return undefined;
  const { details } = error;
  if (!hasProperty(details, "refusal")) return undefined;
  return { code, facts: details.refusal } as RefusalsOf<S>; // `refusalError` stores the facts there
}

/** Returns the error that a caller gets when the command has refused its call. */
export function refusalError(code: string, facts: unknown): QuorateError {
  const reason = facts === undefined ? code : `${code} ${describe(facts)}`;
  return new QuorateError({
    code,
    message: `the command refused the call: ${reason}`,
    hint: "nothing was changed; refusalOf(error) returns the facts with their types",
    details: { refusal: facts },
    outcome: "none",
  });
}

function hasProperty<Name extends string>(
  value: unknown,
  name: Name,
): value is Record<Name, unknown> {
  return typeof value === "object" && value !== null && name in value;
}

function describe(facts: unknown): string {
  return JSON.stringify(facts, (_name, value: unknown) =>
    typeof value === "bigint" ? String(value) : value,
  );
}
