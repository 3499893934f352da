// Converts errors to and from plain data for sending between threads. A `MessagePort` only
// preserves an error's message and stack, but callers need its code and outcome to decide whether
// to retry.

import { messageOf, QuorateError } from "../errors.ts";

export type EncodedError = {
  readonly isQuorateError: boolean;
  readonly message: string;
  /**
   * The error's name, stack and own properties, such as `code`, `hint`, `outcome` and `details`.
   */
  readonly properties: Readonly<Record<string, unknown>>;
  readonly cause: EncodedError | undefined;
  readonly suppressed: readonly EncodedError[];
};

/** Limits how many nested causes are encoded, in case the `cause` chain contains a cycle. */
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

/**
 * Used to filter out properties such as functions, since one uncloneable value would make the
 * entire batch fail to send.
 */
function isCloneable(value: unknown): boolean {
  try {
    structuredClone(value);
    return true;
  } catch {
    return false;
  }
}
