// Converts JavaScript values to SQLite values. Shared by `db.sql`, `libsql(db)` and the
// better-sqlite3 driver.

import { isAnyArrayBuffer } from "node:util/types";
import type { Value } from "./statement.ts";

/**
 * Converts an argument to a SQLite value, or returns undefined if SQLite can't store it. Binary
 * data is copied, and every `number` becomes a REAL.
 */
export function toValue(arg: unknown): Value | undefined {
  if (typeof arg === "string") return arg.toWellFormed();
  if (typeof arg === "number") return Number.isNaN(arg) ? undefined : arg;
  if (typeof arg === "bigint") return BigInt.asIntN(64, arg) === arg ? arg : undefined;
  if (typeof arg === "boolean") return BigInt(arg);
  if (arg === null) return null;
  if (isAnyArrayBuffer(arg)) return new Uint8Array(arg).slice();
  if (!ArrayBuffer.isView(arg)) return undefined;
  // Copy just the bytes in the view. A small Buffer is a slice of a shared pool, and posting it in
  // a message would send the entire pool.
  return new Uint8Array(arg.buffer, arg.byteOffset, arg.byteLength).slice();
}
