// Searches every model at its short bounds: as it is, and with each planted mistake.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { models } from "../../src/spin/models.ts";
import { provideTools } from "../../src/spin/tools.ts";
import { modelsFolder, Verifier } from "../../src/spin/verifier.ts";

const tools = await provideTools();
const limits = { depth: 200_000, memoryMb: 1000, tableBits: 21 };

describe.each(models)("the model $name", (model) => {
  const verifier = new Verifier(model, tools, limits);
  beforeAll(() => verifier.compile());
  afterAll(() => verifier[Symbol.dispose]());

  test.each(model.short)("keeps its properties and reaches its goals at %j", async (bounds) => {
    const { states, violated, unreached } = await verifier.search(bounds);
    console.log(`${model.name}: ${states} states`);
    const trail = violated === undefined ? "" : await verifier.trail(bounds);
    expect(trail).toBe("");
    expect({ violated, unreached }).toEqual({ violated: undefined, unreached: [] });
  });

  test.each(Object.entries(model.mistakes))("fails with %s: %s", async (mistake) => {
    const { violated } = await verifier.search({ ...model.short[0], [mistake]: 1 });
    expect(violated).toBeDefined();
  });
});

test("every model and every planted mistake is listed", () => {
  const files = readdirSync(modelsFolder);
  const sources = files.map((file) => readFileSync(join(modelsFolder, file), "utf8"));
  const planted = sources.join("").match(/(?<=planted\()[A-Z_]+/g);
  const listed = models.flatMap(({ mistakes }) => Object.keys(mistakes));
  expect(new Set(planted)).toEqual(new Set(listed));
  expect(new Set(files.filter((file) => file.endsWith(".pml")))).toEqual(
    new Set(models.map(({ name }) => `${name}.pml`)),
  );
});
