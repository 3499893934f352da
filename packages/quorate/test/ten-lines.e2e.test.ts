// The program with which the package's README begins, unchanged, in real processes.

import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, test } from "vitest";
import { newProject } from "./processes.ts";

const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
const programOf = (readme: string) => /```js\n(.*?)\n```/s.exec(readme)?.[1] ?? "";
const program = programOf(read("../README.md"));

const dueTimesIn = (lines: readonly string[]) =>
  lines.flatMap((line) => /runs the report of (\d+)$/.exec(line)?.[1] ?? []);

/** Waits for reports that have not been printed yet. A failure shows the output. */
async function moreReports(lines: readonly string[], count: number): Promise<void> {
  const wanted = dueTimesIn(lines).length + count;
  await expect
    .poll(() => [...lines])
    .toSatisfy((all: string[]) => dueTimesIn(all).length >= wanted);
}

/** Returns the variables of the three commands in the README. */
async function threeInstances() {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const shared = {
    QUORATE_SECRET: randomBytes(32).toString("base64"),
    QUORATE_PEERS: addresses.join(),
  };
  const folders = [undefined, "data-2", "data-3"];
  return addresses.map((QUORATE_LISTEN, position) => ({
    ...shared,
    QUORATE_LISTEN,
    QUORATE_DATA: folders[position],
  }));
}

test("the README begins with a program of at most ten lines", () => {
  expect(program).toContain("await start(");
  expect(program.split("\n").length).toBeLessThanOrEqual(10);
});

test("three nodes run each report once, and continue when one is killed", async () => {
  const { lines, launch } = newProject(program);
  const instances = (await threeInstances()).map(launch);
  await expect.poll(() => lines.filter((line) => line.endsWith("is ready"))).toHaveLength(3);
  await moreReports(lines, 2);

  const lastReport = lines.findLast((line) => line.includes("runs the report")) ?? "";
  await instances.find((each) => each.lines.includes(lastReport))?.stop("SIGKILL");
  await moreReports(lines, 2);

  expect(dueTimesIn(lines)).toEqual([...new Set(dueTimesIn(lines))]);
});

test("the program runs alone, and its data grows into a cluster that outlives it", async () => {
  const { folder, lines, launch } = newProject(program);
  const laptop = launch();
  await moreReports(lines, 1);
  expect(await laptop.stop("SIGTERM")).toBe(0);
  expect(lines.filter((line) => !/is ready|runs the report/.test(line))).toEqual([]);
  expect(readdirSync(folder).toSorted()).toEqual(["app.mjs", "data", "node_modules"]);

  const [first] = (await threeInstances()).map(launch);
  await expect.poll(() => lines.filter((line) => line.endsWith("is ready"))).toHaveLength(1 + 3);
  expect(await first?.stop("SIGTERM")).toBe(0);
  await moreReports(lines, 2);

  expect(dueTimesIn(lines)).toEqual([...new Set(dueTimesIn(lines))]);
});

test("SIGTERM ends a node that is not ready with 0, and without a stack", async () => {
  const announcing = program.replace("await node.ready()", 'console.log("waits");\n$&');
  const { lines, launch } = newProject(announcing);
  const [first] = await threeInstances();
  const instance = launch(first);
  await expect.poll(() => lines).toContain("waits");
  expect(await instance.stop("SIGTERM")).toBe(0);
  expect(lines.join("\n")).not.toMatch(/QUORATE_CLOSED|^\s+at /m);
});

test("a node with peers and without its secret stops, and prints the remedy", async () => {
  const { folder, lines, launch } = newProject(program);
  expect(await launch({ QUORATE_PEERS: "app.internal:7100" }).exitCode).toBe(1);
  expect(lines.join("\n")).toMatch(/`secret` option is required[^]*openssl rand -base64 32/);
  expect(readdirSync(folder)).not.toContain("data");
});
