// The program `quorate-simulate`: many seeds on several threads, the summary line and the exit
// code.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";
import { scenarioText } from "../src/run/scenario.ts";
import { addTotals, describeTotals, emptyTotals, missedGoals } from "../src/cli/totals.ts";
import { type Ended, runProgram } from "./support/run-program.ts";

const run = (...args: readonly string[]): Promise<Ended> => runProgram("dist/cli.js", ...args);

const held = {
  ...emptyTotals,
  seeds: 1,
  simulatedMs: 3_600_000,
  maxRecoveryMs: 80,
  operations: 10,
  events: 100,
  faults: { crash: 5, pause: 0 },
  reached: { twoLeaders: 1, retries: 0 },
  reruns: 1,
};

describe("quorate-simulate", () => {
  test("runs the given seeds, and exits with 0 if every property held", async () => {
    const ended = await run("--seeds", "12", "--duration-ms", "2000", "--rerun", "5", "-o", "json");
    expect(ended.code).toBe(0);
    expect(JSON.parse(ended.stdout)).toMatchObject({ seeds: 12, failures: 0, reruns: 2 });
  });

  test("prints a summary of one line", async () => {
    const cluster = ["--nodes", "1", "--duration-ms", "1000", "--faults", "loss=0.1,crash=30"];
    const ended = await run("--seeds", "3", ...cluster);
    expect(ended.stdout).toMatch(
      /^3 seeds, every property held; .* h simulated in .* operations, .*\n$/,
    );
  });

  test.each([
    { args: ["--seeds", "many"], words: /`--seeds` .* got "many"/ },
    { args: ["--faults", "rain=1"], words: /`--faults` .*"rain=1"/ },
    { args: ["--seeds", "1", "--seeds", "1"], words: /`--seeds` can only be given once/ },
    { args: ["--unknown"], words: /--unknown/ },
  ])("exits with 2 and the usage on wrong arguments: $words", async ({ args, words }) => {
    const ended = await run(...args);
    expect(ended.code).toBe(2);
    expect(ended.stderr).toMatch(words);
    expect(ended.stderr).toContain("Usage: quorate-simulate");
  });

  test("exits with 1 and the seed when a run fails", async () => {
    // Options that `simulate` rejects make every run fail.
    const ended = await run("--seeds", "30", "--nodes", "10", "--workers", "1");
    expect(ended.code).toBe(1);
    expect(ended.stdout).toMatch(/FAILED: seed \d+/);
  });

  test("runs a scenario from a file, and exits with 2 if there is none in it", async () => {
    const folder = temporaryDirectory();
    const { settings, script, traceHash } = await simulate({
      seed: 8,
      faults: "all",
      ...registers(),
    });
    const [good, bad] = [join(folder, "good.json"), join(folder, "bad.json")];
    writeFileSync(good, scenarioText({ ...settings, script }));
    writeFileSync(bad, "{}");
    expect(await run("--script", good)).toMatchObject({
      code: 0,
      stdout: `every property held; trace ${traceHash}\n`,
    });
    expect(await run("--script", bad)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("invalid scenario"),
    });
  });

  test("rolls clusters between the builds of a module, and exits with 2 if it has none", async () => {
    const module = (name: string): string =>
      fileURLToPath(new URL(`./support/${name}.ts`, import.meta.url));
    const args = ["--seeds", "10", "--faults", "upgrade=60", "-o", "json"];
    // This module imports the simulator's source, so the CLI has to run from source as well.
    const ended = await runProgram("src/cli.ts", ...args, "--builds", module("two-builds"));
    expect(JSON.parse(ended.stdout)).toMatchObject({
      failures: 0,
      faults: { upgrade: expect.toSatisfy((count) => count > 10) },
    });
    const words = expect.stringContaining("must export an array named `builds`");
    expect(await runProgram("src/cli.ts", ...args, "--builds", module("sums"))).toMatchObject({
      code: 2,
      stderr: words,
    });
  });

  test("exits with 1 if a fault or a situation of --goals did not occur", async () => {
    const ended = await run(
      "--seeds",
      "2",
      "--duration-ms",
      "500",
      "--faults",
      "none",
      "--goals",
      "1",
    );
    expect(ended.code).toBe(1);
    expect(ended.stderr).toContain("network     messages are lost: loss 0\n");
    expect(ended.stderr).toContain("These counters missed the goal of 1: loss 0,");
  });

  test("names the seeds that failed", () => {
    const totals = addTotals(addTotals(emptyTotals, held), {
      ...held,
      failures: 1,
      failedSeeds: [7],
    });
    expect(describeTotals(totals, { wallMs: 10_000, workers: 2 })).toBe(
      "2 seeds, 1 FAILED: seed 7; 2.00 h simulated in 10 s (360x real time per worker); " +
        "20 operations, 10 faults, slowest recovery 80 ms; 2 runs repeated",
    );
  });

  test("lists the missed goals, except those that the workload cannot reach", () => {
    expect(missedGoals(addTotals(emptyTotals, held), { least: 1, hasBuilds: false })).toEqual([
      "pause 0",
    ]);
    const mixed = { ...held, faults: { upgrade: 0 }, reached: { mixedCommits: 3 } };
    const totals = addTotals(emptyTotals, mixed);
    expect(missedGoals(totals, { least: 1, hasBuilds: false })).toEqual([]);
    expect(missedGoals(totals, { least: 5, hasBuilds: true })).toEqual([
      "upgrade 0",
      "mixedCommits 3",
    ]);
  });
});
