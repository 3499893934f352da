// Tests that the errors sent to remote callers don't echo a huge input in full.

import { QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { encodeCompletion, rejectedWith } from "../src/protocol/completion.ts";
import { decodeResult, encodeFailure } from "../src/protocol/result.ts";

const input = "x".repeat(1_000_000);
const message = `unknown item ${input}`;

test.each([
  new Error(message),
  new QuorateError({ code: "QUORATE_INPUT_INVALID", message, hint: input, details: { input } }),
])("a failure is shortened (%#)", (error) => {
  const bytes = encodeFailure(error);
  expect(bytes.length).toBeLessThan(10_000);
  expect(() => decodeResult(bytes)).toThrow("unknown item xxx");
});

test("a rejection's message is shortened", () => {
  const rejected = rejectedWith("QUORATE_INPUT_INVALID", message);
  expect(encodeCompletion(rejected).length).toBeLessThan(3000);
});
