// Codes and their reasons: the checks of the compiler, their defaults, and copies.

import { expect, test } from "vitest";
import {
  conditionCatalogue,
  errorCatalogue,
  fullCodeOf,
  incidentCatalogue,
  QuorateError,
} from "../src/index.ts";
import { afterPossibleEffect, copyError } from "../src/internal/copy-error.ts";

test("a code of Quorate must exist, and other codes are free", () => {
  const message = "the disk is full";
  expect(new QuorateError({ code: "QUORATE_STORAGE_FULL", message }).hint).not.toBe("");
  // @ts-expect-error a mistyped code
  expect(new QuorateError({ code: "QUORATE_STORAGE_FUL", message }).hint).toBe("");
  expect(new QuorateError({ code: "ACME_QUOTA", message }).code).toBe("ACME_QUOTA");
});

const broker = { code: "QUORATE_BROKER_FAILED", message: "failed" } as const;

test("a reason has its own remedy and retryable, even after it has crossed the network", () => {
  const expected = {
    hint: expect.stringContaining("is running"),
    retryable: true,
    details: { reason: "unavailable" },
  };
  expect(new QuorateError({ ...broker, reason: "unavailable" })).toMatchObject(expected);
  expect(new QuorateError({ ...broker, details: { reason: "unavailable" } })).toMatchObject(
    expected,
  );
});

test("an unknown reason has the description of its code", () => {
  // @ts-expect-error not a reason of this code
  const error = new QuorateError({ ...broker, reason: "constructor" });
  expect(error.hint).toBe(new QuorateError(broker).hint);
});

test.each([
  [{ code: "QUORATE_SLOW", reason: "disk" }, "QUORATE_SLOW/disk"],
  [{ code: "QUORATE_SLOW", reason: "two\nlines" }, "QUORATE_SLOW"],
  [{ code: "SOLD_OUT", details: { reason: "late" } }, "SOLD_OUT"],
  [null, ""],
])("the full code of %j is %j", (failure, fullCode) => {
  expect(fullCodeOf(failure)).toBe(fullCode);
});

test("a copy with other details keeps the reason and all other fields", () => {
  const fields = { ...broker, hint: "wait", retryable: true, outcome: "none", cause: 1 } as const;
  const copy = copyError(new QuorateError({ ...fields, reason: "rejected" }), {
    details: { a: 1 },
  });
  expect(copy).toMatchObject({ ...fields, details: { a: 1, reason: "rejected" } });
});

test("an error from another copy of this package doesn't hide an earlier effect", () => {
  const foreign = Object.assign(new Error("denied"), {
    code: "QUORATE_FORBIDDEN",
    outcome: "none",
  });
  expect(afterPossibleEffect(foreign)).toMatchObject({ code: foreign.code, outcome: "unknown" });
});

test("another copy's error is recognized by its name if it has one of SQLite's codes", () => {
  const fields = { code: "SQLITE_BUSY", outcome: "none" };
  const foreign = Object.assign(new Error("locked"), { ...fields, name: "QuorateError" });
  const unrelated = Object.assign(new Error("locked"), fields);

  expect(afterPossibleEffect(foreign)).toMatchObject({ code: fields.code, outcome: "unknown" });
  expect(afterPossibleEffect(unrelated)).toBe(unrelated);
});

test("no code is in two catalogues", () => {
  const codes = [errorCatalogue, conditionCatalogue, incidentCatalogue].flatMap(Object.keys);
  expect(codes).toEqual([...new Set(codes)]);
});
