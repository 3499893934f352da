// Runs the Quint simulator and returns its traces as plain JavaScript values. Quint samples runs at
// random, so finding no violation doesn't prove that there isn't one.

import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const QUINT = fileURLToPath(import.meta.resolve("@informalsystems/quint/dist/src/cli.js"));

/** Describes a set of random runs. The same settings always produce the same traces. */
export type Simulation = {
  /** The path of the file that contains the main module. */
  readonly file: string;
  readonly init?: string;
  readonly step?: string;
  readonly invariants: readonly string[];
  readonly seed: number;
  readonly runs: number;
  /** The maximum number of steps per run. */
  readonly steps: number;
};

export type Simulated<State> = {
  /** The sequence of states in each run, starting with the initial state. */
  readonly traces: readonly (readonly State[])[];
  /**
   * The invariants that were violated, if any. The simulation stops after the offending run, whose
   * trace comes first in `traces`.
   */
  readonly violated: readonly string[];
};

/**
 * Runs a simulation. If the specification is invalid, throws an error containing Quint's output.
 */
export function simulate<State>(simulation: Simulation): Simulated<State> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "quorate-traces-"));
  const args = [QUINT, ...argumentsOf(simulation, folder.path)];
  const quint = spawnSync(process.execPath, args, { encoding: "utf8", maxBuffer: 2 ** 30 });
  const output = quint.stdout + quint.stderr;

  const violated = violatedIn(output, simulation.invariants);
  if (quint.status !== 0 && violated.length === 0) {
    throw new Error(`Quint failed to simulate "${simulation.file}":\n${output.slice(-4000)}`);
  }
  const files = readdirSync(folder.path).toSorted();
  const traces = files.map((file) => readTrace(join(folder.path, file)) as State[]);
  return { traces, violated };
}

function argumentsOf(simulation: Simulation, folder: string): readonly string[] {
  const { file, init = "init", step = "step", invariants, seed, runs, steps } = simulation;
  return [
    "run",
    file,
    // Avoid the default backend, which is a separate binary that Quint would have to download.
    "--backend=typescript",
    `--init=${init}`,
    `--step=${step}`,
    `--seed=${seed}`,
    `--max-samples=${runs}`,
    `--n-traces=${runs}`,
    `--max-steps=${steps}`,
    `--out-itf=${join(folder, "{seq}.itf.json")}`,
    "--verbosity=1",
    "--invariants",
    ...invariants,
  ];
}

/** Returns the violated invariants. Quint only prints their names if it was given more than one. */
function violatedIn(output: string, invariants: readonly string[]): readonly string[] {
  if (!output.includes("Invariant violated")) return [];
  if (invariants.length === 1) return invariants;
  return output.match(/(?<=❌ )\w+/g) ?? [];
}

function readTrace(path: string): unknown[] {
  const trace = JSON.parse(readFileSync(path, "utf8"), fromItf) as { states: unknown[] };
  return trace.states;
}

/**
 * Decodes a value from Quint's Informal Trace Format (ITF). Integers become numbers, sets and
 * tuples become arrays, and maps become `Map` objects. Variants are left as `{ tag, value }`.
 */
function fromItf(_key: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if ("#bigint" in value) return Number(value["#bigint"]);
  if ("#set" in value) return value["#set"];
  if ("#tup" in value) return value["#tup"];
  if ("#map" in value) return new Map(value["#map"] as [unknown, unknown][]);
  return value;
}
