// A link is checked from the place of the document that contains it.
import { expect, test } from "vitest";
import { links } from "../../src/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const check = (text: string) =>
  findingsIn(links, {
    "packages/core/README.md": text,
    "packages/core/src/log.ts": "",
    LICENSE: "",
  });

test.each([
  "[log](src/log.ts)",
  "[log](src/log.ts#L1)",
  "[all](src)",
  "[up](../..)",
  "[web](https://a.b)",
  "[here](#a)",
])("accepts %s", (text) => {
  expect(check(text)).toEqual([]);
});

test.each([
  "[log](log.ts)",
  "[log](src/lo)",
  "[license](LICENSE)",
  "text\n[a](src) and [b](gone/)",
])("finds the dead link in %s", (text) => {
  expect(check(text)).toEqual([expect.stringContaining("does not exist")]);
});
