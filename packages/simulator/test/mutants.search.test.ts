// Plants known mistakes in the packages. A checked property must detect each mistake. All
// mutants run in a deep search, and otherwise those that need few seeds.
// `pnpm --filter @quorate/simulator mutants` prints the results as a table.
import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import { directedMutants } from "./mutants/call-mutants.ts";
import { failingTests } from "./mutants/directed.ts";
import { hunt } from "./mutants/hunt.ts";
import { huntKnownSeedFirst } from "./mutants/known-seeds.ts";
import { mutants } from "./mutants/mutants.ts";
import { mutate, mutatedSources } from "./mutants/mutate.ts";

const isDeep = byDepth({ normal: false, deep: true });

describe("mistakes are found", () => {
  test.each(mutants.filter(({ isFast }) => isDeep || isFast))(
    "a server that $name is found",
    async (mutant) => {
      const finding = await huntKnownSeedFirst(mutant, byDepth({ normal: 400, deep: 2_000 }));
      expect(finding).toMatchObject({ found: true });
      expect(finding).not.toMatchObject({ property: "unexpected stop" });
    },
  );

  test.each(directedMutants)("a server that $name fails its directed test", async (mutant) => {
    const failing = await failingTests(mutant);
    expect(failing).toContain(mutant.test.title);
    // A package that is simply broken would fail this test too.
    expect(failing).not.toContain(
      "calls that arrive while two batches are in flight share the next entry",
    );
  });

  test("the same hunt finds nothing in the sources as they are", async () => {
    const nothing = { name: "no mistake", edits: [] };
    expect(await hunt(nothing, { seeds: 5 })).toEqual({ found: false, seeds: 5 });
  });

  test.each([...mutants, ...directedMutants])("the mistake fits the sources: $name", (mutant) => {
    expect(mutatedSources(mutant).size).toBeGreaterThan(0);
  });

  test.each(["nothing alike", "again and again"])(
    "an edit that does not fit exactly once fails loudly (%s)",
    (find) => {
      const edit = { file: "log.ts", find, replace: "" };
      expect(() => mutate("again and again, again and again", edit, "some mutant")).toThrow(
        /mutant "some mutant": log\.ts has [02] places like/,
      );
    },
  );
});
