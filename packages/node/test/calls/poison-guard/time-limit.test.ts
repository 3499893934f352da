// The time limit for retries. ../retries.test.ts interrupts a real endless loop.
import vm from "node:vm";
import { afterEach, expect, test, vi } from "vitest";
import { vmTimeLimit } from "../../../src/calls/poison-guard/time-limit.ts";

const result = { value: 1 };

afterEach(() => {
  vi.restoreAllMocks();
});

test("a function runs with a limit of one second, and is not kept in memory afterwards", () => {
  const runInContext = vi.spyOn(vm, "runInContext");
  expect(vmTimeLimit()(() => result)).toBe(result);
  expect(runInContext.mock.calls).toEqual([["run()", {}, { timeout: 1000 }]]);
});

test("an interrupted function has no result", () => {
  vi.spyOn(vm, "runInContext").mockImplementation(() => {
    throw Object.assign(new Error("timed out"), { code: "ERR_SCRIPT_EXECUTION_TIMEOUT" });
  });
  expect(vmTimeLimit()(() => result)).toBeUndefined();
});

test("an error of the function is passed on", () => {
  const failing = () => {
    throw new Error("oops");
  };
  expect(() => vmTimeLimit()(failing)).toThrow("oops");
});

test("without `node:vm`, a function runs without a limit", () => {
  vi.spyOn(process, "getBuiltinModule").mockReturnValueOnce(undefined);
  expect(vmTimeLimit()(() => result)).toBe(result);
});
