// A generated adapter passes its own tests.

import { byDepth } from "@quorate/repo/depth";
import { expect, test } from "vitest";
import { generate, npmTest } from "./generated.ts";

/** Its tests take a minute. The system tests run a whole service on it for every change. */
const storage = { template: "storage", inapplicable: 6, isDurable: true };

test.each([
  { template: "archive", inapplicable: 1, isDurable: true },
  { template: "codec", inapplicable: 0, isDurable: false },
  ...byDepth({ normal: [], deep: [storage] }),
  { template: "transport", inapplicable: 8, isDurable: false },
])("a generated $template passes its tests, and says what they leave out", async (expected) => {
  const { exitCode, output } = await npmTest(generate(expected.template));

  expect(output).toMatch(/pass \d\d+\n. fail 0\n. cancelled 0\n. skipped 0\n/);
  expect(exitCode).toBe(0);
  expect(output.match(/\(reason: /g) ?? []).toHaveLength(expected.inapplicable);
  const lastLines = output.split("\n").slice(-20).join("\n");
  expect(/missing fsync[^]*strace/.test(lastLines)).toBe(expected.isDurable);
});
