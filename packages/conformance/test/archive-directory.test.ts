// Tests that the archive suite checks how an archive handles a missing directory, and reports that
// it skipped the check if the archive doesn't use one.

import { existsSync, mkdirSync } from "node:fs";
import type { Archive } from "@quorate/contracts";
import { archiveFailed } from "@quorate/contracts/adapter-kit";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { archiveConformance } from "../src/index.ts";
import { collectLaws, failureOf } from "./suite-runner.ts";

type Mistake = "none" | "creates it when opened" | "creates it and rejects" | "lists it as empty";

const LAW = "every method rejects a missing directory and doesn't create it";

const lawsOf = (mistake: Mistake, newLocation: () => string = temporaryDirectory) =>
  collectLaws((framework) =>
    archiveConformance(framework, {
      name: "empty",
      cannotKill: "it stores nothing",
      newLocation,
      open: (directory) => emptyArchive(directory, mistake),
    }),
  );

test("a correct archive passes, and gets its directory back", async () => {
  const directory = temporaryDirectory();
  const laws = lawsOf("none", () => directory);
  expect(await failureOf(laws, LAW)).toBeUndefined();
  expect(laws.printed.join()).not.toContain("a missing bucket");
  expect(existsSync(directory)).toBe(true);
});

test.each<[Mistake, string]>([
  ["creates it when opened", "`put` on a missing directory rejects"],
  ["creates it and rejects", "doesn't create it"],
  ["lists it as empty", "`list` on a missing directory rejects"],
])("the suite catches an archive that %s", async (mistake, rule) => {
  expect(await failureOf(lawsOf(mistake), LAW)).toContain(rule);
});

test("the summary lists a missing bucket and the rules that can't be tested", async () => {
  const laws = lawsOf("none", () => "s3://shop");
  await failureOf(laws, LAW);
  expect(laws.printed.join()).toMatch(/`whyNoWitness`[^]*a missing bucket/);
});

function emptyArchive(directory: string, mistake: Mistake): Archive {
  if (mistake === "creates it when opened") mkdirSync(directory, { recursive: true });
  async function* nothing(): AsyncGenerator<never> {
    if (existsSync(directory)) return yield* [];
    if (mistake === "creates it and rejects") mkdirSync(directory);
    throw archiveFailed({ archive: directory, action: "get", key: "a", reason: "denied" });
  }
  const change = async () => void (await nothing().next());
  return {
    name: directory,
    put: change,
    delete: change,
    get: nothing,
    async *list() {
      if (mistake !== "lists it as empty") yield* nothing();
    },
  };
}
