// Converts a value of JavaScript to a value of SQLite, for `db.sql`, `libsql(db)` and the driver.

import { isAnyArrayBuffer } from "node:util/types";
import type { Value } from "./statement.ts";

/** Copies bytes, and makes every `number` a REAL. Returns undefined if SQLite cannot store it. */
export function toValue(arg: unknown): Value | undefined {
  if (typeof arg === "string") return arg.toWellFormed();
  if (typeof arg === "number") return Number.isNaN(arg) ? undefined : arg;
  if (typeof arg === "bigint") return BigInt.asIntN(64, arg) === arg ? arg : undefined;
  if (typeof arg === "boolean") return BigInt(arg);
  if (arg === null) return null;
  if (isAnyArrayBuffer(arg)) return new Uint8Array(arg).slice();
  if (!ArrayBuffer.isView(arg)) return undefined;
  // A message would carry the whole pool of which a small Buffer is a part.
  return new Uint8Array(arg.buffer, arg.byteOffset, arg.byteLength).slice();
}
