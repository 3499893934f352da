// Adds the application's call site to an error's stack trace.
//
// Most errors are created while handling a message or timer, so their stack traces only contain
// Quorate's own frames. Capturing a stack trace at the start of every call would cost more than
// running the command itself. Instead we capture it in the rejection handler, where V8's async
// stack traces list the functions that are awaiting the promise.

import { QuorateError } from "../errors.ts";
import { copyError } from "./copy-error.ts";

type V8Error = {
  captureStackTrace?(target: object, above: unknown): void;
  readonly stackTraceLimit?: number;
};

/**
 * Maps each error that has already been thrown to a caller to the part of its original stack trace
 * that we keep.
 */
const origins = new WeakMap<Error, string | undefined>();

/**
 * Rethrows `error` with the awaiting functions added to its stack trace. This must be the last
 * handler in a public method's promise chain, because V8 can't trace through a promise that has
 * more than one handler.
 */
export function rethrowAtCaller(error: unknown): never {
  const runtime = Error as V8Error; // not available in some browsers
  if (!(error instanceof Error) || runtime.captureStackTrace === undefined) throw error;
  // A rejection belongs to a single call, and where it was created isn't useful. A full counter
  // rejects every call, so the bookkeeping below would limit its throughput.
  if (error instanceof QuorateError && "rejection" in error.details && Object.isExtensible(error)) {
    runtime.captureStackTrace(error, rethrowAtCaller);
    throw error;
  }
  // The same error can fail many calls at once. Copy it so that each caller gets its own stack
  // trace.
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
 * Creates an error without capturing a stack trace, which costs more than most commands do. Use it
 * if `rethrowAtCaller` is going to replace the trace, or the error is going to become a response.
 */
export function withoutStack(createError: () => QuorateError): QuorateError {
  const { stackTraceLimit } = Error as V8Error; // only V8 has it
  // An assignment would throw under `--frozen-intrinsics`.
  Reflect.set(Error, "stackTraceLimit", 0);
  try {
    return createError();
  } finally {
    Reflect.set(Error, "stackTraceLimit", stackTraceLimit);
  }
}

/**
 * Returns the part of the stack trace that shows where an error was thrown, such as a line in the
 * application's query. Retryable errors are skipped, because their origin isn't useful, and they
 * can be so frequent that formatting their stack traces limits throughput.
 */
function originOf(error: Error): string | undefined {
  if (error instanceof QuorateError && error.retryable) return undefined;
  const { stack } = error;
  return typeof stack === "string" ? stack.replaceAll(/\n +at async .*/g, "") : undefined;
}

/**
 * Strips the message line from a stack trace. The stack may not be a string if
 * `Error.prepareStackTrace` is overridden.
 */
function framesOf(stack: unknown): string {
  return typeof stack === "string" ? stack.replace(/^.*/, "") : "";
}
