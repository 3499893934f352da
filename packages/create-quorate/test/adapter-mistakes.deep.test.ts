// A generated adapter fails its own tests if there's a mistake in its source.

import { describe, expect, test } from "vitest";
import { generate, npmTest } from "./generated.ts";
import { archiveMistakes } from "./mistakes/archive.ts";
import { codecMistakes } from "./mistakes/codec.ts";
import { storageMistakes } from "./mistakes/storage.ts";
import { transportMistakes } from "./mistakes/transport.ts";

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
