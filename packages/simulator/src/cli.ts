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

Simulates clusters of registers under faults and checks every property.

  --seeds N          number of seeds (default 1000)
  --first N          the first seed (default 1)
  --nodes N          nodes of each cluster, 1 to 9 (default: 3, 5 and 7 in turn)
  --witness          give the nodes a bucket as their witness; --nodes is then 2 by default
  --duration-ms N    how long each run injects faults, in ms (default 10000)
  --think-ms N       a client's longest pause between operations, in ms (default 200)
  --faults NAME      swarm, all, none, or strengths such as loss=0.1,crash=20 (default swarm)
  --workers N        worker threads (default: one for each core)
  --rerun N          run every N-th seed twice and compare the traces (default 100, 0 for never)
  --keep-going       do not stop at the first failure
  --goals N          fail unless every fault and rare situation occurred N times, and list them
  --script FILE      run the scenario that a failure printed
  --builds FILE      a module that exports \`builds\`; nodes are upgraded and rolled back
  --deploys          simulate deploys of nodes with peers and voters, instead of registers
  -o, --output json  print the summary as one line of JSON
  -h, --help         print this text

Exit code: 0 all held, 1 a property did not hold, 2 wrong usage.`;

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
    const given = tokens.flatMap((token) => (token.kind === "option" ? [token.name] : []));
    const misplaced = values.deploys && given.find((name) => onlyForRegisters.includes(name));
    if (misplaced) throw new RangeError(`--${misplaced} cannot be combined with --deploys`);
    const whole = (flag: keyof typeof flags, min: number): number => {
      const value = Number(values[flag]);
      if (Number.isSafeInteger(value) && value >= min) return value;
      throw new RangeError(`--${flag} is ${values[flag]}: give a whole number from ${min}`);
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
    `--faults has "${unknown.join("=")}": ` +
      `give swarm, all, none, or kind=strength with ${faultKinds.join(", ")}`,
  );
}
