// The errors of the interface: the class of better-sqlite3, with Quorate's outcome and hint.

import type { Failure } from "./protocol.ts";

/** An error of SQLite, such as `SQLITE_CONSTRAINT_UNIQUE`, or of the cluster (`QUORATE_…`). */
export class SqliteError extends Error {
  code: string;
  /** After `unknown`, the write may have taken effect, or may still do so. */
  declare readonly outcome?: "none" | "unknown";
  /** True if the same call may succeed later. Check `outcome` before you retry a write. */
  declare readonly retryable?: boolean;
  /** The remedy, for people. */
  declare readonly hint?: string;

  static {
    Object.defineProperty(this.prototype, "name", { value: "SqliteError", writable: true });
  }

  /** Also matches the errors of the original, which databases that are not replicated throw. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (this !== SqliteError) return super[Symbol.hasInstance](value);
    return value instanceof Error && value.name === "SqliteError";
  }

  constructor(message: string, code: string) {
    if (typeof code !== "string") throw new TypeError("Expected second argument to be a string");
    super(message);
    this.code = code;
  }
}

export function errorOf({ code, message, hint, outcome, retryable = false }: Failure): Error {
  if (code === undefined) return new RangeError(message);
  // Tools print only the message, so it gets the hint. But they parse SQLite's own messages.
  const period = /[.?]$/.test(message) ? "" : ".";
  const remedy = hint === "" ? "" : `${period} To do: ${hint}`;
  const text = code.startsWith("SQLITE_") ? message : `${code}: ${message}${remedy}`;
  return Object.assign(new SqliteError(text, code), { outcome, retryable, hint });
}

/** Returns the error for a part of the interface that cannot work in a cluster. */
export function unsupported(message: string, hint: string): Error {
  return errorOf({ code: "QUORATE_SQL_REJECTED", message, hint, outcome: "none" });
}

export function invalidSetting(message: string, hint: string): Error {
  return errorOf({ code: "QUORATE_OPTIONS_INVALID", message, hint, outcome: "none" });
}

export function notStarted(message: string, hint: string): Error {
  return errorOf({ code: "QUORATE_WORKER_FAILED", message, hint, outcome: "none" });
}

export function busy(): TypeError {
  return new TypeError("This database connection is busy executing a query");
}

export const cannotOpen = {
  code: "SQLITE_CANTOPEN",
  message: "unable to open database file",
  hint: "correct the filename, or create the database without readonly and fileMustExist",
  outcome: "none",
} as const;

/** Returns `options[name]`, or false if it is absent. */
export function booleanOption(options: object, name: string): boolean {
  const value: unknown = name in options ? Reflect.get(options, name) : false;
  if (typeof value === "boolean") return value;
  throw new TypeError(`Expected the "${name}" option to be a boolean`);
}

export function checkType(value: unknown, type: string, position: "first" | "second"): void {
  if (typeof value === type) return;
  const expected = type === "object" ? "an options object" : `a ${type}`;
  throw new TypeError(`Expected ${position} argument to be ${expected}`);
}
