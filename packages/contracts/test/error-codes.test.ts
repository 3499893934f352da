// The compiler checks the codes that an adapter throws.

import { expect, test } from "vitest";
import { QuorateError } from "../src/index.ts";

test("a code of Quorate must exist, and other codes are free", () => {
  const message = "the disk is full";
  expect(new QuorateError({ code: "QUORATE_STORAGE_FULL", message }).hint).not.toBe("");
  // @ts-expect-error a mistyped code
  expect(new QuorateError({ code: "QUORATE_STORAGE_FUL", message }).hint).toBe("");
  expect(new QuorateError({ code: "ACME_QUOTA", message }).code).toBe("ACME_QUOTA");
});
