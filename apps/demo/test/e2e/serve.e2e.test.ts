// Runs `demo --serve`, and calls it with the lines of the repository's README. Only the ports are
// replaced.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { getProgram } from "@quorate/testkit/programs";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { findFreePorts, findTakenPorts, fixedPorts } from "../../src/ports.ts";

const program = join(import.meta.dirname, "../../dist/main.js");
const readme = readFileSync(join(import.meta.dirname, "../../../../README.md"), "utf8");
const [, curlLines = "false", shownResponses = ""] =
  /```sh\n(curl [^`]+)\n```\s+```text\n([^`]+)\n```/.exec(readme) ?? [];

let cwd = "";
let port = 0;
beforeEach(async () => {
  cwd = temporaryDirectory();
  port = await freeFirstPort();
});

test("the README's curl lines work, Ctrl-C ends all nodes, and a restart has their data", async () => {
  const first = await startCluster();
  expect(await runCurlLines()).toEqual(shownResponses.split("\n"));
  expect(await first.pressCtrlC()).toBe(0);
  expect(first.pids.map(isAlive)).toEqual([false, false, false]);
  expect(readdirSync(join(cwd, "data/cluster")).toSorted()).toEqual(["n1", "n2", "n3"]);

  await startCluster();
  // Each line reaches each node: the leader and both followers.
  expect(await runCurlLines(1)).toEqual(responsesWithCount(2));
  expect(await runCurlLines(2)).toEqual(responsesWithCount(3));
  expect(await runCurlLines(0)).toEqual(responsesWithCount(4));
});

test("after a restart on other ports, the first calls reach the same data", async () => {
  const first = await startCluster();
  await runCurlLines();
  await first.pressCtrlC();

  port = await freeFirstPort();
  await startCluster();
  expect(await runCurlLines()).toEqual(responsesWithCount(2));
});

test("two nodes continue when one is killed, and SIGTERM to the command ends them", async () => {
  const { pids, output, child, exitCode } = await startCluster();
  process.kill(Number(pids[0]), "SIGKILL");
  await expect.poll(output).toContain('"n1" exited (SIGKILL)');
  const url = `http://127.0.0.1:${port + 1}/v1/counters/hits/increments`;
  await expect.poll(async () => (await fetch(url, { method: "POST" })).status).toBe(200);

  child.kill("SIGTERM");
  expect(await exitCode).toBe(0);
  expect(pids.map(isAlive)).toEqual([false, false, false]);
});

test("a taken port is reported with the remedy, and nothing is written", async () => {
  await using other = createServer().listen(port + 1, "127.0.0.1");
  await once(other, "listening");
  const { exitCode, output } = launch();
  expect(await exitCode).toBe(1);
  expect(output()).toContain(`already listening on 127.0.0.1:${port + 1}.`);
  expect(output()).toContain("--port");
  expect(readdirSync(cwd)).toEqual([]);
});

async function freeFirstPort(): Promise<number> {
  const [first = 0] = await findFreePorts(1);
  const taken = await findTakenPorts(fixedPorts(first));
  return taken.length === 0 ? first : freeFirstPort();
}

function launch() {
  const args = [program, "--serve", "--port", String(port)];
  // A terminal sends Ctrl-C to a whole process group, so the command gets a group of its own.
  const child = spawn(process.execPath, args, { cwd, detached: true });
  const exitCode = once(child, "close").then(([code]) => code);
  let output = "";
  child.stdout.on("data", (bytes) => (output += bytes));
  child.stderr.on("data", (bytes) => (output += bytes));
  onTestFinished(async () => {
    child.kill("SIGTERM");
    await exitCode;
  });
  const pressCtrlC = () => {
    process.kill(-Number(child.pid), "SIGINT");
    return exitCode;
  };
  return { child, exitCode, pressCtrlC, output: () => output };
}

async function startCluster() {
  const command = launch();
  await expect.poll(command.output, { timeout: 240_000 }).toContain("Ready.");
  const pids = command.output().match(/(?<=process )\d+/g) ?? [];
  return { ...command, pids: pids.map(Number) };
}

/** Sends each line `shift` nodes further than written. Returns the responses as in the README. */
async function runCurlLines(shift = 0): Promise<readonly string[]> {
  const curl = await getProgram("curl");
  const env = { ...curl.env, PATH: `${dirname(curl.path)}${delimiter}${process.env["PATH"]}` };
  const portFor = (written: string) => String(port + ((Number(written) - 8101 + shift) % 3));
  const responses: string[] = [];
  for (const line of curlLines.replaceAll(/810[123]/g, portFor).split("\n")) {
    const { stdout } = await promisify(execFile)("sh", ["-c", line], { env });
    responses.push(stdout.trim().replaceAll(/(?<="(index|term|revision)":)\d+/g, "…"));
  }
  return responses;
}

function responsesWithCount(count: number): readonly string[] {
  return shownResponses.replaceAll('"value":1,', `"value":${count},`).split("\n");
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
