// The hashes of requests are written to the log. If they changed between two versions, a new leader
// would take a duplicate for a different request.
import { afterEach, expect, test, vi } from "vitest";
import { hashOfRequest } from "../../../src/calls/leader/request-hash.ts";
import { callOf } from "../../support/leader-parts.ts";

const call = callOf(0, { body: new TextEncoder().encode("abc") });
const fastHash = 354_207_996_790_369;

afterEach(() => {
  vi.restoreAllMocks();
});

test("a call with a key has 52 bits of its SHA-256, plus the number of its engine", () => {
  expect(hashOfRequest({ ...call, key: "k" })).toBe(0xba7816bf8f01c + 1);
});

test("a call without a key has the fast hash", () => {
  expect(hashOfRequest(call)).toBe(fastHash);
});

test.each([
  ["`node:crypto`", undefined],
  ["`crypto.hash`", {}],
])("in a runtime without %s, a call with a key has the fast hash too", (_missing, crypto) => {
  vi.spyOn(process, "getBuiltinModule").mockReturnValueOnce(crypto);
  expect(hashOfRequest({ ...call, key: "k" })).toBe(fastHash);
});
