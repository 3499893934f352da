// A generated adapter passes its own tests, and fails them with a mistake in its sources.

import { describe, expect, test } from "vitest";
import { generate, npmTest } from "./generated.ts";
import { archiveMistakes } from "./mistakes/archive.ts";
import { codecMistakes } from "./mistakes/codec.ts";
import { storageMistakes } from "./mistakes/storage.ts";
import { transportMistakes } from "./mistakes/transport.ts";

test.each([
  { template: "archive", inapplicable: 1, isDurable: true },
  { template: "codec", inapplicable: 0, isDurable: false },
  { template: "storage", inapplicable: 6, isDurable: true },
  { template: "transport", inapplicable: 8, isDurable: false },
])("a generated $template passes its tests, and says what they leave out", async (expected) => {
  const { exitCode, output } = await npmTest(generate(expected.template));

  expect(output).toMatch(/pass \d\d+\n. fail 0\n. cancelled 0\n. skipped 0\n/);
  expect(exitCode).toBe(0);
  expect(output.match(/\(reason: /g) ?? []).toHaveLength(expected.inapplicable);
  const lastLines = output.split("\n").slice(-20).join("\n");
  expect(/missing fsync[^]*strace/.test(lastLines)).toBe(expected.isDurable);
});

describe.each([
  { template: "archive", mistakes: archiveMistakes },
  { template: "codec", mistakes: codecMistakes },
  { template: "storage", mistakes: storageMistakes },
  { template: "transport", mistakes: transportMistakes },
])("a generated $template", ({ template, mistakes }) => {
  test.each(mistakes)("fails if it $mistake", async ({ edits, law, rule }) => {
    const { exitCode, output } = await npmTest(generate(template, edits), law);

    expect(output).toContain("failing tests:");
    expect(output.split("failing tests:")[1]).toContain(rule);
    expect(exitCode).toBe(1);
  });
});
