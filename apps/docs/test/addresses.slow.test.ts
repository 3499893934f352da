// Addresses end with a slash, and begin with the base path and the language.
import { expect, onTestFinished, test, vi } from "vitest";
import { localeOf, pageAddress, sourceAddress } from "../src/site/addresses.ts";

test.each([
  ["", "en", "/"],
  ["/", "zh-CN", "/zh-cn/"],
  ["learn/elections", undefined, "/learn/elections/"],
  ["/errors/#codes", "zh-cn", "/zh-cn/errors/#codes"],
])("the page %j in the language %s is at %s", (path, language, address) => {
  expect(pageAddress(path, localeOf(language))).toBe(address);
});

test("a base path precedes every address", () => {
  vi.stubEnv("BASE_URL", "/quorate/");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(pageAddress("learn", "zh-cn")).toBe("/quorate/zh-cn/learn/");
  expect(sourceAddress("packages/core/src/raft.ts")).toBe(
    "/quorate/source/packages/core/src/raft.ts/",
  );
});
