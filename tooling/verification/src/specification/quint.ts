// Runs Quint's simulator, and returns its traces as plain values. Quint samples runs at random, so
// a run without a violation proves nothing about the runs that it did not try.

import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const QUINT = fileURLToPath(import.meta.resolve("@informalsystems/quint/dist/src/cli.js"));

/** The random runs to make. The same simulation always gives the same traces. */
export type Simulation = {
  /** The path of the file with the main module. */
  readonly file: string;
  readonly init?: string;
  readonly step?: string;
  readonly invariants: readonly string[];
  readonly seed: number;
  readonly runs: number;
  /** The maximum number of steps in each run. */
  readonly steps: number;
};

export type Simulated<State> = {
  /** The states of each run, beginning with the initial state. */
  readonly traces: readonly (readonly State[])[];
  /** The invariants that a run has violated. That run is the last one made, and the first trace. */
  readonly violated: readonly string[];
};

/** Throws with Quint's output if the specification has an error. */
export function simulate<State>(simulation: Simulation): Simulated<State> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "quorate-traces-"));
  const args = [QUINT, ...argumentsOf(simulation, folder.path)];
  const quint = spawnSync(process.execPath, args, { encoding: "utf8", maxBuffer: 2 ** 30 });
  const output = quint.stdout + quint.stderr;

  const violated = violatedIn(output, simulation.invariants);
  if (quint.status !== 0 && violated.length === 0) {
    throw new Error(`Quint could not simulate ${simulation.file}:\n${output.slice(-4000)}`);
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
    // The default backend is a program that Quint would download.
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

/** Quint names the violated invariants only if there are several to choose from. */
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
 * Converts a value of Quint's Informal Trace Format. An integer becomes a number, a set or tuple an
 * array, and a map a `Map`. A variant stays `{ tag, value }`.
 */
function fromItf(_key: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if ("#bigint" in value) return Number(value["#bigint"]);
  if ("#set" in value) return value["#set"];
  if ("#tup" in value) return value["#tup"];
  if ("#map" in value) return new Map(value["#map"] as [unknown, unknown][]);
  return value;
}
