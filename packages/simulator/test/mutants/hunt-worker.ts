// The process of one hunt. It replaces some packages by their mutated copies, and simulates seeds
// until a property is violated. It prints the finding as one line of JSON.
//
// Arguments: the folder of the copies, the names of the packages, the workload, its options, the
// first seed, and the number of seeds.
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Simulator from "../../src/index.ts";
import type { Finding } from "./hunt.ts";
import type { Mutant } from "./mutant.ts";

const [folder = "", packages = "", workload = "registers", chosen = "", ...range] =
  process.argv.slice(2);
const [firstSeed = "1", seeds = "100"] = range;
// Written by `hunt`.
const { faults = "swarm", deploys } = JSON.parse(chosen) as Pick<Mutant, "faults" | "deploys">;
const names = packages.split(",").filter((name) => name !== "");
const copies = pathToFileURL(folder).href;

/** Returns the file in a copy for an import such as `@quorate/core/internal`. */
function copyOf(name: string, path: string): string {
  const manifest = readFileSync(new URL(`../../../${name}/package.json`, import.meta.url), "utf8");
  const { exports } = JSON.parse(manifest) as {
    exports: Readonly<Record<string, { "quorate-source": string }>>;
  };
  const source = exports[path === "" ? "." : `./${path}`]?.["quorate-source"];
  if (source === undefined) throw new Error(`@quorate/${name} does not export "${path}"`);
  return join(folder, name, source.replace("./src/", ""));
}

registerHooks({
  resolve: (specifier, context, next) => {
    const [, name = "", path = ""] = /^@quorate\/([a-z-]+)\/?(.*)$/.exec(specifier) ?? [];
    if (names.includes(name)) {
      return { url: pathToFileURL(copyOf(name, path)).href, shortCircuit: true };
    }
    const { parentURL = "" } = context;
    if (name === "" || !parentURL.startsWith(copies)) return next(specifier, context);
    // A copy has no node_modules, so resolve its imports from the original package.
    const [, copied] = parentURL.slice(copies.length).split("/");
    const original = new URL(`../../../${copied}/src/index.ts`, import.meta.url);
    return next(specifier, { ...context, parentURL: original.href });
  },
});

const simulator = names.includes("simulator")
  ? pathToFileURL(join(folder, "simulator/index.ts")).href
  : "../../src/index.ts";
// The copy has the same types as the package itself.
const { registers, simulate, simulateDeploys } = (await import(simulator)) as typeof Simulator;

async function run(seed: number): Promise<void> {
  if (workload === "ledger") {
    const { simulateLedger } = await import("../ledger/simulate-ledger.ts");
    await simulateLedger(seed);
    return;
  }
  if (workload === "deploys") {
    await simulateDeploys({ ...deploys, seed });
    return;
  }
  const nodes = seed % 2 === 0 ? 3 : 5;
  await simulate({ seed, nodes, faults, shrinkRuns: 0, ...registers() });
}

let finding: Finding = { found: false, seeds: Number(seeds) };
for (let tried = 1; tried <= Number(seeds) && !finding.found; tried++) {
  const seed = Number(firstSeed) + tried - 1;
  try {
    await run(seed);
  } catch (error) {
    if (!isFailure(error)) throw error;
    finding = { found: true, seeds: tried, seed, property: error.property, finding: error.finding };
  }
}
console.log(JSON.stringify(finding));

function isFailure(
  error: unknown,
): error is { readonly property: string; readonly finding: string } {
  return error instanceof Error && "property" in error && "finding" in error;
}
