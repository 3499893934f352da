// Runs a test of `@quorate/node` on a mutated copy, for mistakes that random runs cannot show.
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runProgram } from "../support/run-program.ts";
import type { DirectedMutant } from "./mutant.ts";
import { writeMutant } from "./mutate.ts";

type Report = {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly title: string; readonly status: string }[];
  }[];
};

const original = fileURLToPath(new URL("../../../node", import.meta.url));

/** Returns the titles of the tests that fail in the mutant's test file. */
export async function failingTests(mutant: DirectedMutant): Promise<readonly string[]> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-mutant-"));
  try {
    writeMutant(mutant, folder);
    renameSync(join(folder, "node"), join(folder, "src"));
    cpSync(join(original, "test"), join(folder, "test"), { recursive: true });
    symlinkSync(join(original, "node_modules"), join(folder, "node_modules"), "junction");
    const config = ["--root", folder, "--config", join(original, "vitest.config.ts")];
    await runProgram("node_modules/vitest/vitest.mjs", "run", ...config, mutant.test.file);
    const report = JSON.parse(readFileSync(join(folder, "reports/vitest.json"), "utf8")) as Report;
    const tests = report.testResults.flatMap(({ assertionResults }) => assertionResults);
    return tests.filter(({ status }) => status === "failed").map(({ title }) => title);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
