// Which rejections are Quorate's own refusals, and so don't stick to an idempotency key.

import { expect, test } from "vitest";
import { refusalIn, rejectedWith } from "../src/protocol/index.ts";

test.each([
  ["QUORATE_STATE_FULL", true],
  ["QUORATE_TOO_LARGE", false],
  ["QUORATE_BUSY", true],
  ["QUORATE_MIGRATION_BLOCKED", true],
  ["QUORATE_RELEASE_OUTDATED", true],
  ["QUORATE_NOT_DEFINED", true],
  ["SQLITE_FULL", true],
  ["SQLITE_IOERR_WRITE", true],
  ["QUORATE_COMMAND_FAILED", false],
  ["QUORATE_INPUT_INVALID", false],
  ["QUORATE_POISON_COMMAND", false],
  ["SQLITE_CONSTRAINT_UNIQUE", false],
  ["SQLITE_ERROR", false],
])("%s is a refusal: %s", (code, isRefusal) => {
  expect(refusalIn(rejectedWith(code, "no"), false) !== undefined).toBe(isRefusal);
});

test("a SQL script that filled the disk after it had written isn't refused", () => {
  const halfDone = rejectedWith("SQLITE_FULL", "full", { outcome: "unknown" });
  expect(refusalIn(halfDone, false)).toBeUndefined();
});
