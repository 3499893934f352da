// QUORATE_DEPTH selects the size of every search.
import { afterEach, expect, test, vi } from "vitest";
import { byDepth } from "../src/depth.ts";

afterEach(() => void vi.unstubAllEnvs());

test.each([
  [undefined, 1],
  ["deep", 2],
  ["deepest", 2],
])("the depth %s takes its own size, or the next smaller size", (depth, size) => {
  vi.stubEnv("QUORATE_DEPTH", depth);
  expect(byDepth({ normal: 1, deep: 2 })).toBe(size);
});

test("a misspelled depth is rejected instead of searching less", () => {
  vi.stubEnv("QUORATE_DEPTH", "depe");
  expect(() => byDepth({ normal: 1 })).toThrow('Set it to "normal", "deep" or "deepest"');
});
