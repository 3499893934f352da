#!/usr/bin/env node
// The `quorate-simulate` CLI. It runs many seeds in parallel across all cores and stops at the
// first failure.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { messageOf } from "@quorate/contracts";
import { exitIfRuntimeUnsupported, rejectRepeatedOptions } from "@quorate/contracts/internal";
import { checkBuilds, presentBuild } from "./builds/build.ts";
import { addTotals, describeTotals, emptyTotals, missedGoals } from "./cli/totals.ts";
import { type CliTask, loadBuilds, type SeedReport } from "./cli/worker.ts";
import { describeClasses } from "./faults/fault-classes.ts";
import { faultKinds, type FaultChoice } from "./faults/fault-options.ts";
import { SimulationFailure } from "./run/failure.ts";
import { parseScenario } from "./run/scenario.ts";
import { simulate } from "./simulate.ts";
import { registers } from "./workload/registers.ts";

const usage = `Usage: quorate-simulate [options]

Runs a register workload on simulated clusters, injects faults and checks every property.

  --seeds N          number of seeds to run (default 1000)
  --first N          first seed to run (default 1)
  --nodes N          nodes per cluster, from 1 to 9 (default: cycle through 3, 5 and 7)
  --witness          use a simulated bucket as a witness; changes the --nodes default to 2
  --duration-ms N    how long to inject faults in each run, in ms (default 10000)
  --think-ms N       maximum pause between a client's operations, in ms (default 200)
  --faults NAME      swarm, all, none, or strengths such as loss=0.1,crash=20 (default swarm)
  --workers N        number of worker threads (default: one per core)
  --rerun N          run every Nth seed twice and compare the traces (default 100, 0 to disable)
  --keep-going       don't stop at the first failure
  --goals N          print fault and rare situation counts, and fail if any is below N
  --script FILE      replay the scenario printed by a failed run
  --builds FILE      upgrade and roll back nodes between the \`builds\` exported by this module
  --deploys          simulate deploys using \`peers\` and \`voters\` instead of the register workload
  -o, --output json  print the summary as one line of JSON
  -h, --help         show this help

Exit codes: 0 if every property held, 1 if a property was violated, 2 for a usage error.`;

const PROGRESS_MS = 2_000;

const onlyForRegisters = [
  "nodes",
  "witness",
  "duration-ms",
  "think-ms",
  "faults",
  "goals",
  "script",
  "builds",
];

const flags = {
  seeds: { type: "string", default: "1000" },
  first: { type: "string", default: "1" },
  nodes: { type: "string" },
  witness: { type: "boolean", default: false },
  "duration-ms": { type: "string", default: "10000" },
  "think-ms": { type: "string", default: "200" },
  faults: { type: "string", default: "swarm" },
  workers: { type: "string", default: String(availableParallelism()) },
  rerun: { type: "string", default: "100" },
  "keep-going": { type: "boolean" },
  goals: { type: "string", default: "0" },
  script: { type: "string" },
  builds: { type: "string" },
  deploys: { type: "boolean", default: false },
  output: { type: "string", short: "o" },
  help: { type: "boolean", short: "h" },
} as const;

exitIfRuntimeUnsupported(process);
process.exitCode = await main().catch((error: unknown) => {
  console.error(messageOf(error));
  return error instanceof SimulationFailure ? 1 : 2;
});

async function main(): Promise<number> {
  const options = readOptions();
  if (options.help) {
    console.log(usage);
    return 0;
  }
  if (options.script === undefined) return runSeeds(options);
  await runScript(options.script, options.task);
  return 0;
}

async function runScript(script: string, { builds }: CliTask): Promise<void> {
  const settings = parseScenario(readFileSync(script, "utf8"));
  const { traceHash } = await simulate({
    ...settings,
    ...(await loadBuilds(builds)),
    shrinkRuns: 0,
    ...registers(),
  });
  console.log(`every property held; trace ${traceHash}`);
}

async function runSeeds(options: ReturnType<typeof readOptions>): Promise<number> {
  const { seeds, first, workers, goals, task } = options;
  // Each worker loads the builds for itself, but validate them here first so that any problem is
  // only reported once.
  checkBuilds((await loadBuilds(task.builds)).builds ?? [presentBuild]);
  const startedMs = performance.now();
  let totals = emptyTotals;
  let next = first;
  const line = (): string =>
    describeTotals(totals, { wallMs: performance.now() - startedMs, workers });
  const runWorker = async (): Promise<void> => {
    // The worker is a .ts file when the CLI is run from source.
    const extension = import.meta.url.endsWith(".ts") ? "ts" : "js";
    const file = new URL(`./cli/worker.${extension}`, import.meta.url);
    const worker = new Worker(file, { workerData: task });
    while (next < first + seeds && (totals.failures === 0 || options["keep-going"])) {
      worker.postMessage(next, []);
      next += 1;
      const [report] = (await once(worker, "message")) as [SeedReport];
      if (report.failure !== undefined) console.error(`\n${report.failure}\n`);
      totals = addTotals(totals, report);
    }
    await worker.terminate();
  };
  const progress = setInterval(() => console.error(line()), PROGRESS_MS);
  await Promise.all(Array.from({ length: Math.min(workers, seeds) }, runWorker)).finally(() =>
    clearInterval(progress),
  );
  const wallMs = Math.round(performance.now() - startedMs);
  console.log(options.output === "json" ? JSON.stringify({ ...totals, wallMs }) : line());
  if (goals > 0) console.error(describeClasses({ ...totals.faults, ...totals.reached }).join("\n"));
  const missed = missedGoals(totals, {
    least: goals,
    hasBuilds: task.builds !== undefined,
    hasWitness: task.witness,
  });
  if (missed.length > 0) {
    console.error(`These counters missed the goal of ${goals}: ${missed.join(", ")}`);
  }
  return totals.failures > 0 || missed.length > 0 ? 1 : 0;
}

/** Parses the command line. Any error has the usage text appended to its message. */
function readOptions() {
  try {
    const { values, tokens } = parseArgs({ options: flags, tokens: true });
    rejectRepeatedOptions(tokens);
    const given = tokens.flatMap((token) => (token.kind === "option" ? [token.name] : []));
    const misplaced = values.deploys && given.find((name) => onlyForRegisters.includes(name));
    if (misplaced) throw new RangeError(`\`--${misplaced}\` can't be combined with \`--deploys\``);
    const whole = (flag: keyof typeof flags, min: number): number => {
      const value = Number(values[flag]);
      if (Number.isSafeInteger(value) && value >= min) return value;
      throw new RangeError(
        `\`--${flag}\` must be an integer of at least ${min}, but got "${values[flag]}"`,
      );
    };
    const task: CliTask = {
      deploys: values.deploys,
      nodes: values.nodes === undefined ? undefined : whole("nodes", 1),
      witness: values.witness,
      durationMs: whole("duration-ms", 0),
      thinkMs: whole("think-ms", 0),
      rerunEvery: whole("rerun", 0),
      faults: readFaults(values.faults),
      builds: values.builds === undefined ? undefined : pathToFileURL(values.builds).href,
    };
    const range = { seeds: whole("seeds", 1), first: whole("first", 0) };
    return { ...values, ...range, workers: whole("workers", 1), goals: whole("goals", 0), task };
  } catch (cause) {
    throw new RangeError(`${messageOf(cause)}\n\n${usage}`, { cause });
  }
}

function readFaults(text: string): FaultChoice {
  if (text === "swarm" || text === "all" || text === "none") return text;
  const pairs = text.split(",").map((pair) => pair.split("="));
  const unknown = pairs.find(
    ([kind, strength]) => !faultKinds.some((known) => known === kind) || !(Number(strength) >= 0),
  );
  if (unknown === undefined) {
    return Object.fromEntries(pairs.map(([kind, strength]) => [kind, Number(strength)]));
  }
  throw new RangeError(
    `invalid \`--faults\` value "${unknown.join("=")}"; use swarm, all, none, or kind=strength ` +
      `pairs, where kind is one of: ${faultKinds.join(", ")}`,
  );
}
