// By default, the reads in one event loop callback share a confirmation, and no later callback
// reuses it.

import { findFreePorts } from "@quorate/testkit/ports";
import { expect, test } from "vitest";
import type { Scope } from "./support/obey.ts";
import { Project, threeNodes } from "./support/project.ts";

const OPTIONS = "export default { timeoutMs: 120_000, onEvent() {} }";

/**
 * Loads pages of 30 awaited reads, each in its own callback, and returns the fewest messages to the
 * node that a page needed. On a busy host, some pages outlast their lease and need more.
 */
async function fewestHops({ db }: Scope, pages: number): Promise<number> {
  const { prototype } = process.getBuiltinModule("node:worker_threads").MessagePort;
  const postMessage = Reflect.get(prototype, "postMessage");
  const select = db.prepare("select a from t");
  let hops = 0;
  let fewest = Infinity;
  prototype.postMessage = function (...args) {
    hops += 1;
    Reflect.apply(postMessage, this, args);
  };
  for (let page = 0; page < pages && fewest > 1; page += 1) {
    // A follower that has been slow only gets a lease again after keeping up with some writes.
    db.exec("update t set a = a + 1");
    select.get();
    await new Promise((resolve) => setImmediate(resolve));
    hops = 0;
    for (let read = 0; read < 30; read += 1) await select.get();
    fewest = Math.min(fewest, hops);
  }
  prototype.postMessage = postMessage;
  return fewest;
}

/** Runs ten consecutive callbacks that each read in three ways, and then throw if asked to. */
async function readInCallbacks({ db }: Scope, throws: boolean): Promise<void> {
  const select = db.prepare("select a from t");
  const readAll = () => {
    select.get();
    db.transaction(() => select.get())();
    db.exec("select a from t");
    if (throws) throw new Error("uncaught");
  };
  process.on("uncaughtException", () => {});
  for (let callback = 0; callback < 10; callback += 1) setImmediate(readAll);
  await new Promise((resolve) => setImmediate(resolve));
}

/**
 * Reads, tells the writer to go ahead, and then reads again without returning to the event loop.
 * It either polls the table, or waits for the file that the writer creates after its write.
 */
function readAroundWrite({ db }: Scope, round: number, polls: boolean): unknown {
  const { existsSync, writeFileSync } = process.getBuiltinModule("node:fs");
  const select = db.prepare("select a from t").pluck();
  select.get();
  writeFileSync(`read-${round}`, "");
  while (polls ? select.get() !== round : !existsSync(`written-${round}`));
  return select.get();
}

function writeAfterRead({ db }: Scope, round: number): void {
  const { existsSync, writeFileSync } = process.getBuiltinModule("node:fs");
  while (!existsSync(`read-${round}`));
  db.prepare("update t set a = ?").run(round);
  writeFileSync(`written-${round}`, "");
}

test("a page needs one confirmation on any node, unless `linearizable` is explicit", async () => {
  const project = new Project(OPTIONS);
  const [one, two, three] = await threeNodes();
  const [first, second, explicit] = await Promise.all([
    project.start(one).open(),
    project.start(two).open(),
    project.start({ ...three, QUORATE_CONSISTENCY: "linearizable" }).open(),
  ]);
  await first.exec("create table t as select 0 as a");

  expect(await first.run(fewestHops, 200)).toBe(1);
  expect(await second.run(fewestHops, 200)).toBe(1);
  expect(await explicit.run(fewestHops, 2)).toBeGreaterThanOrEqual(30);
});

test("a page needs one confirmation in standby mode", async () => {
  const project = new Project(OPTIONS);
  const nodes = await threeNodes();
  const programs = nodes.map((each) => project.start({ ...each, QUORATE_STANDBY: "true" }));
  const active = await Promise.any(programs.map((each) => each.open()));
  await active.exec("create table t as select 0 as a");

  expect(await active.run(fewestHops, 200)).toBe(1);
});

test("each callback confirms one read, even in a guest or after an exception", async () => {
  const project = new Project(OPTIONS);
  const [one, two, three] = await threeNodes();
  const [port] = await findFreePorts(1);
  const variables = { ...one, QUORATE_ADMIN: String(port) };
  const open = (each: NodeJS.ProcessEnv) => project.start(each).open();
  const [host, writer] = await Promise.all([open(variables), open(two), open(three)]);
  await writer.exec("create table t as select 0 as a");
  const guest = await open(variables);
  // A read that only renews an expired lease is counted as `lease` instead.
  const confirmations = async () => {
    const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    return Number(/operation_duration_seconds_count\{.*linearizable.*\} (\d+)/.exec(text)?.[1]);
  };

  for (const program of [host, guest]) {
    await program.values("select a from t");
    for (const throws of [false, true]) {
      const before = await confirmations();
      await program.run(readInCallbacks, throws);
      const count = (await confirmations()) - before;
      expect(count).toBeGreaterThanOrEqual(10);
      // This leaves room for retries after an election, but not for two per callback.
      expect(count).toBeLessThan(20);
    }
  }
});

test("a callback sees another node's write if it polls for it or hears about it", async () => {
  const project = new Project(OPTIONS);
  const [one, two, three] = await threeNodes();
  const open = (each: NodeJS.ProcessEnv) => project.start(each).open();
  const [first, second, writer] = await Promise.all([open(one), open(two), open(three)]);
  await writer.exec("create table t as select 0 as a");
  let round = 0;

  for (const reader of [first, second]) {
    for (const polls of [false, true]) {
      round += 1;
      const reading = reader.run(readAroundWrite, round, polls);
      const [seen] = await Promise.all([reading, writer.run(writeAfterRead, round)]);
      expect(seen).toBe(round);
    }
  }
});
