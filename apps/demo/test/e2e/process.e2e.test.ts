// Runs a node under programs that manage processes: a log collector that hangs, and the primary of
// `node:cluster`.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { until } from "../../src/wait.ts";
import { ask, prepareCluster, testedCommand } from "./harness.ts";

const [node, ...nodeArgs] = testedCommand;

test("a node whose log is not read starts, serves and ends on SIGTERM", async () => {
  const { cluster } = await prepareCluster(1);
  const { url, configFile } = cluster.member("n1");
  const pipe = join(configFile, "../log.pipe");
  execFileSync("mkfifo", [pipe]);
  const reader = openSync(pipe, constants.O_RDWR | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(reader));
  fill(reader);
  const log = openSync(pipe, "w");
  const child = spawn(node, [...nodeArgs, "start", "--config", configFile], {
    stdio: ["ignore", log, log],
  });
  closeSync(log);
  onTestFinished(() => void child.kill("SIGKILL"));
  const ended = once(child, "exit");
  await until({ what: "an increment", withinMs: 60_000, everyMs: 100 }, async () => {
    const response = await ask(url, "/v1/counters/hits/increments", { method: "POST" }).catch(
      () => undefined,
    );
    return response?.status === 200 ? true : undefined;
  });
  child.kill("SIGTERM");
  expect(await ended).toEqual([0, null]);
});

test("a worker of node:cluster that cannot start ends with an error", async () => {
  const settings = {
    exec: nodeArgs.at(-1),
    execArgv: nodeArgs.slice(0, -1),
    args: ["start", "--config", "missing.json"],
  };
  const primary = `const cluster = require("node:cluster");
    cluster.setupPrimary(${JSON.stringify(settings)});
    cluster.fork().on("exit", (code) => process.exit(code === 0 ? 99 : code));`;
  const child = spawn(node, ["--eval", primary], { stdio: ["ignore", "ignore", "pipe"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [text]: unknown[] = await once(child.stderr, "data");
  expect(String(text)).toContain("missing.json");
  expect(await once(child, "exit")).toEqual([2, null]);
});

function fill(descriptor: number): void {
  try {
    for (;;) writeSync(descriptor, "x".repeat(512));
  } catch {
    // The pipe is full.
  }
}
