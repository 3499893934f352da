// The startup checks compare path patterns without a request, and must never miss an overlap.

import { TrieRouter } from "hono/router/trie-router";
import { expect, test } from "vitest";
import { overlaps } from "../../src/http/own-routes/path-patterns.ts";

const patterns = [
  "/",
  "/*",
  "/a",
  "/a/*",
  "/a*",
  "/ab",
  "/a/b",
  "/a/:id",
  "/a/:id?",
  "/:x",
  "/:x/b",
  "/*/b",
  "/a/:id{[0-9]+}",
  "/a/:id{[0-9]+}/b",
  "/:lang{en|de}/*",
  "/:file{.+\\.png}",
  "/b/*",
];
const paths = [
  "/",
  "/a",
  "/ab",
  "/b",
  "/a/b",
  "/a/1",
  "/a/1/b",
  "/en",
  "/en/b",
  "/a/b.png",
  "/b/b",
];

function matches(pattern: string, path: string): boolean {
  const router = new TrieRouter<true>();
  router.add("GET", pattern, true);
  return router.match("GET", path)[0].length > 0;
}

test("patterns overlap whenever Hono matches a path with both", () => {
  const pairs = patterns.flatMap((one) => patterns.map((other) => [one, other] as const));
  const shared = pairs.filter((pair) =>
    paths.some((path) => pair.every((pattern) => matches(pattern, path))),
  );
  expect(shared.length).toBeGreaterThan(patterns.length);
  expect(shared.filter(([one, other]) => !overlaps(one, other))).toEqual([]);
});

test.each([
  ["/a/*", "/b/*"],
  ["/admin*", "/login"],
  ["/:lang{en|de}/*", "/v1/status"],
  ["/a/:id{[0-9]+}/edit", "/a/:id{[0-9]+}"],
  ["/a/:id", "/a"],
])("%s doesn't overlap %s", (one, other) => {
  expect([overlaps(one, other), overlaps(other, one)]).toEqual([false, false]);
});
