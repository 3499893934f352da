// A test file whose tier no script runs is found.
import { expect, test } from "vitest";
import { tierScripts } from "../../../src/tidy/rules/packages.ts";
import { findingsIn } from "../fixtures.ts";

test("each tier with a test file needs its script", () => {
  const findings = findingsIn(tierScripts, {
    "packages/a/package.json": JSON.stringify({ scripts: { test: "vitest run --project fast" } }),
    "packages/a/test/votes.test.ts": "",
    "packages/a/test/kills.e2e.test.ts": "",
  });
  expect(findings).toEqual([
    'packages/a/package.json:1 add the script "test:e2e": "vitest run --project e2e"',
  ]);
});
