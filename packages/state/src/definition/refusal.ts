// Refusals: expected ends of a command without effect, such as "out of stock". Their codes and
// facts are part of a command's type.

import { codeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";

// A registered symbol: a definition may come from a package with its own copy of this one.
const mark: unique symbol = Symbol.for("quorate.refusal") as never;

/** A refusal as a command returns it. */
export type Refusal<Code extends string = string, Facts = unknown> = {
  readonly [mark]: true;
  readonly code: Code;
  readonly facts: Facts;
};

/**
 * Ends a command without effect: everything that it wrote is undone, and its caller gets an error with this code.
 * `return` it, so that callers know its type; a helper may also throw it.
 *
 * @param facts What the caller needs to know: plain data.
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
  return { [mark]: true, code, facts };
}

/** Returns true for a refusal, such as the result of a command that was called as a function. */
export function isRefusal(value: unknown): value is Refusal {
  return typeof value === "object" && value !== null && mark in value;
}

/** Code and facts of a refusal, as its caller gets them. */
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
 * Returns code and facts if a call failed because its command refused it, and undefined for every other error.
 *
 * @example
 * const refused = refusalOf<typeof shop>(error);
 * if (refused?.code === "OUT_OF_STOCK") console.log(refused.facts.item);
 */
export function refusalOf<S>(error: unknown): RefusalsOf<S> | undefined {
  const code = codeOf(error);
  const details =
    typeof error === "object" && error !== null && "details" in error ? error.details : undefined;
  if (
    code === undefined ||
    typeof details !== "object" ||
    details === null ||
    !("refusal" in details)
  )
    return undefined;
  return { code, facts: details.refusal } as RefusalsOf<S>; // the type of what `refusalError` puts there
}

/** The error that a caller gets for a refusal. */
export function refusalError(code: string, facts: unknown): QuorateError {
  return new QuorateError({
    code,
    message: `the command refused the call: ${code}${facts === undefined ? "" : ` ${describe(facts)}`}`,
    hint: "nothing was changed; refusalOf(error) returns the facts with their types",
    details: { refusal: facts },
  });
}

function describe(facts: unknown): string {
  return JSON.stringify(facts, (_name, value: unknown) =>
    typeof value === "bigint" ? String(value) : value,
  );
}
