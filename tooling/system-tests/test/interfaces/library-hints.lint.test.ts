// Checks that the library never recommends something that its users don't have. It scans every
// string in the packages that a bare `RaftNode` can load, so new hints are covered automatically.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { errorCatalogue } from "@quorate/contracts";
import { parseSync, Visitor } from "oxc-parser";
import { expect, test } from "vitest";

const packages = join(import.meta.dirname, "../../../../packages");
const library = "{raft,core,contracts,connection,memory,storage-*,transport-*,codec-*,archive-*}";

/** These files hold the CLI's advice, which is only given for data whose `owner` is "quorate". */
const forService = [
  "contracts/src/internal/service-hints.ts",
  "raft/src/owner/tools.ts",
  "raft/src/restore/check-owner.ts",
];
/** Only `@quorate/locks` reports this error. */
const aboutJobs = errorCatalogue["QUORATE_JOB_BLOCKED"]?.hint;

const sources = globSync(`${library}/src/**/*.ts`, { cwd: packages })
  .map((path) => path.replaceAll("\\", "/"))
  .filter((path) => !forService.includes(path))
  .map((path) => ({ path, text: readFileSync(join(packages, path), "utf8") }));

/** Every string that contains a space, which leaves out imports, codes and other identifiers. */
const sentences = sources.flatMap(({ path, text }) => {
  const strings: string[] = [];
  const visitor = new Visitor({
    Literal: ({ value }) => void strings.push(typeof value === "string" ? value : ""),
    TemplateElement: ({ value }) => void strings.push(value.cooked ?? ""),
  });
  visitor.visit(parseSync(path, text).program);
  return strings
    .filter((string) => string.includes(" ") && string !== aboutJobs)
    .map((string) => `${path}: ${string}`);
});

test.each([
  ["a CLI command", /`(npx )?quorate\b|\bquorate (members|recover|restore|doctor|archive|tls)\b/],
  ["a CLI flag, other than those of Node.js and esbuild", /[ `]--(?!allow-|permission|external)\w/],
  ["one of the service's environment variables", /\b(set|export|unset|in|as) `?QUORATE_[A-Z]/i],
])("the library never mentions %s", (_name, pattern) => {
  expect(sentences.filter((sentence) => pattern.test(sentence))).toEqual([]);
});

test("every method that the library tells you to call on a node exists on a RaftNode", async () => {
  const { RaftNode } = await import("@quorate/raft");
  const methods = sentences.flatMap((sentence) => sentence.match(/(?<=`node\.)\w+/g) ?? []);
  expect(methods.filter((method) => !(method in RaftNode.prototype))).toEqual([]);
});

test("the scan finds hints", () => {
  expect(sentences).toContainEqual(expect.stringContaining("`verifyArchive()`"));
});
