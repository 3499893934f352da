// Defines the errors that the driver throws. They use better-sqlite3's `SqliteError` class,
// extended with Quorate's outcome and hint.

import { withHint } from "@quorate/contracts/internal";
import type { Failure } from "./protocol.ts";

/** An error from SQLite, such as `SQLITE_CONSTRAINT_UNIQUE`, or from the cluster (`QUORATE_…`). */
export class SqliteError extends Error {
  code: string;
  /** If this is `unknown`, the write may already have taken effect or may still do so. */
  declare readonly outcome?: "none" | "unknown";
  /** True if the same call might succeed later. Check `outcome` before you retry a write. */
  declare readonly retryable?: boolean;
  /** A human-readable suggestion for fixing the problem. */
  declare readonly hint?: string;

  static {
    Object.defineProperty(this.prototype, "name", { value: "SqliteError", writable: true });
  }

  /** Also matches the original better-sqlite3's errors, which unreplicated databases throw. */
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
  // Append the hint, because most tools only print the message. SQLite's own messages are left
  // unchanged because tools parse them.
  const text = code.startsWith("SQLITE_") ? message : `${code}: ${withHint(message, hint)}`;
  return Object.assign(new SqliteError(text, code), { outcome, retryable, hint });
}

/** Creates the error for a better-sqlite3 feature that can't work in a cluster. */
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
  hint: "check the filename, or omit `readonly` and `fileMustExist` to create the database",
  outcome: "none",
} as const;

/** Returns `options[name]`, which defaults to false. Throws a `TypeError` if it isn't a boolean. */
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
