// Converts errors to plain data and back. A port copies only the message and the stack of an error,
// but callers need its code and outcome to decide whether to retry a call.

import { messageOf, QuorateError } from "../errors.ts";

export type EncodedError = {
  readonly isQuorateError: boolean;
  readonly message: string;
  /** The name, the stack, and own properties such as `code`, `hint`, `outcome` and `details`. */
  readonly properties: Readonly<Record<string, unknown>>;
  readonly cause: EncodedError | undefined;
  readonly suppressed: readonly EncodedError[];
};

/** The most causes that are encoded, because a chain of causes may be a cycle. */
const MAX_DEPTH = 8;

export function encodeError(thrown: unknown, depth = 0): EncodedError {
  const error = thrown instanceof Error ? thrown : new Error(messageOf(thrown));
  const { cause: _cause, suppressed, ...own } = Object.fromEntries(Object.entries(error));
  const properties = { ...own, name: error.name, stack: error.stack };
  const isLast = depth === MAX_DEPTH;
  const encodeNested = (nested: unknown) => encodeError(nested, depth + 1);
  return {
    isQuorateError: error.name === "QuorateError",
    message: error.message,
    properties: Object.fromEntries(Object.entries(properties).filter(isCloneable)),
    cause: isLast || error.cause === undefined ? undefined : encodeNested(error.cause),
    suppressed: isLast || !Array.isArray(suppressed) ? [] : suppressed.map(encodeNested),
  };
}

export function decodeError(encoded: EncodedError): Error {
  const { message, properties } = encoded;
  const options = encoded.cause && { cause: decodeError(encoded.cause) };
  const error = encoded.isQuorateError
    ? new QuorateError({ code: String(properties["code"]), message, ...options })
    : new Error(message, options);
  const suppressed = encoded.suppressed.map(decodeError);
  const { stack, ...others } = properties;
  error.stack = String(stack);
  Object.assign(error, others);
  return suppressed.length > 0 ? Object.assign(error, { suppressed }) : error;
}

/** One function among the properties would make the port reject the whole batch. */
function isCloneable(value: unknown): boolean {
  try {
    structuredClone(value);
    return true;
  } catch {
    return false;
  }
}
