// Adds the application's functions to the stack of an error.
//
// Most errors are created when a message or a timer arrives, so their stacks have only frames of
// Quorate. Capturing a stack at the start of each call would cost more than running its command.
// But in the handler of a rejection, V8 lists the functions that await the promise.

import { QuorateError } from "../errors.ts";
import { copyError } from "./copy-error.ts";

type V8Error = { captureStackTrace?(target: object, above: unknown): void };

/** The errors that a caller has received, each with the part of its first stack that is kept. */
const origins = new WeakMap<Error, string | undefined>();

/**
 * Throws `error` with the awaiting functions in its stack. Make it the last handler of a public
 * method: V8 cannot find the caller behind a promise that has two handlers.
 */
export function rethrowAtCaller(error: unknown): never {
  const runtime = Error as V8Error; // some browsers lack the method
  if (!(error instanceof Error) || runtime.captureStackTrace === undefined) throw error;
  // One error may end many calls, and each of them has another caller.
  const isShared = origins.has(error);
  const origin = isShared ? origins.get(error) : originOf(error);
  const own = isShared && error instanceof QuorateError ? copyError(error, {}) : error;
  if (!Object.isExtensible(own)) throw own;
  origins.set(own, origin);
  if (origin === undefined) {
    runtime.captureStackTrace(own, rethrowAtCaller);
  } else {
    const caller = { stack: "" };
    runtime.captureStackTrace(caller, rethrowAtCaller);
    Reflect.set(own, "stack", origin + framesOf(caller.stack));
  }
  throw own;
}

/**
 * Returns the message and the place where an error was thrown, such as a line of the user's query.
 * A temporary error has no such place, and formatting its stack would slow an overloaded node down.
 */
function originOf(error: Error): string | undefined {
  if (error instanceof QuorateError && error.retryable) return undefined;
  const { stack } = error;
  return typeof stack === "string" ? stack.replaceAll(/\n +at async .*/g, "") : undefined;
}

/** With `Error.prepareStackTrace`, a stack may have any type. */
function framesOf(stack: unknown): string {
  return typeof stack === "string" ? stack.replace(/^.*/, "") : "";
}
