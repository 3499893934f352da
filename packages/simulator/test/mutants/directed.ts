// Runs a test of `@quorate/node` with a mistake that random runs cannot show.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { DirectedMutant } from "./mutant.ts";
import { runMutated } from "./run-mutated.ts";

type Report = {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly title: string; readonly status: string }[];
  }[];
};

const nodePackage = fileURLToPath(new URL("../../../node", import.meta.url));

/** Returns the titles of the tests that fail in the mutant's test file. */
export async function failingTests(mutant: DirectedMutant): Promise<readonly string[]> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-mutant-"));
  try {
    const reportPath = join(folder, "report.json");
    const args = ["run", `--root=${nodePackage}`, "--reporter=json", `--outputFile=${reportPath}`];
    await runMutated(mutant, "node_modules/vitest/vitest.mjs", [...args, mutant.test.file]);
    const report = JSON.parse(readFileSync(reportPath, "utf8")) as Report;
    const tests = report.testResults.flatMap(({ assertionResults }) => assertionResults);
    return tests.filter(({ status }) => status === "failed").map(({ title }) => title);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
