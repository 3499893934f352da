// Runs in a process of its own: simulates clusters in which some packages are replaced by those of a folder, until a property
// does not hold. Arguments: folder, names of the packages, workload, its options, first seed, number of seeds. Prints a line of JSON.
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Simulator from "../../src/index.ts";
import type { Finding } from "./hunt.ts";
import type { Mutant } from "./mutants.ts";

const [folder = "", packages = "", workload = "registers", chosen = "", ...range] =
  process.argv.slice(2);
const [firstSeed = "1", seeds = "100"] = range;
// Written by `hunt`.
const { faults = "swarm", deploys } = JSON.parse(chosen) as Pick<Mutant, "faults" | "deploys">;
const names = packages.split(",").filter((name) => name !== "");
const copies = pathToFileURL(folder).href;

/** Returns the file of a copy that an import such as `@quorate/core/internal` names, according to the original manifest. */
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
    if (names.includes(name))
      return { url: pathToFileURL(copyOf(name, path)).href, shortCircuit: true };
    // A copy finds its imports where the original package finds them.
    const [, copied] =
      context.parentURL?.startsWith(copies) === true
        ? context.parentURL.slice(copies.length).split("/")
        : [];
    const original =
      name === "" || copied === undefined ? undefined : `../../../${copied}/src/index.ts`;
    return next(
      specifier,
      original === undefined
        ? context
        : { ...context, parentURL: new URL(original, import.meta.url).href },
    );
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
