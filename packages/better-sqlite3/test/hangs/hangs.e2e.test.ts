// Real processes that hang, or only appear to. hang-watch.test.ts covers the timing.

import { once } from "node:events";
import { describe, expect, onTestFinished, test } from "vitest";
import type { Scope } from "../support/obey.ts";
import type { Program } from "../support/program.ts";
import { loneStandby, preload, Project } from "../support/project.ts";

const LIMIT_MS = 2000;
const PAST_LIMIT_MS = 2 * LIMIT_MS;
const KILLED = /killing this process.*QUORATE_STANDBY_HANG_MS/;

/** Blocks like an endless loop does, but without using any CPU. */
function block(_scope?: Scope, ms = Infinity): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

function listen(): void {
  process.getBuiltinModule("node:net").createServer().listen(0);
}

/** `nodeScript` runs on the node's thread, when it loads its options. */
async function setUp(nodeScript = "") {
  const project = new Project(`${nodeScript}\nexport default { voters: 1, onEvent() {} }`);
  const variables = { ...(await loneStandby()), QUORATE_STANDBY_HANG_MS: String(LIMIT_MS) };
  const start = async () => {
    const program = await project.start(variables).open();
    // Let the event loop run, which ends the startup phase.
    await program.run(() => new Promise((resolve) => void setImmediate(resolve)));
    return program;
  };
  const launch = (script: string) =>
    project.launch(`${String(block)}\n${String(listen)}\n${script}`, { ...preload, ...variables });
  return { start, launch };
}

async function expectKilled(program: Program, hang: (scope: Scope) => void = block): Promise<void> {
  program.run(hang).catch(() => {});
  expect(await program.ended).toBe("SIGKILL");
  expect(program.log).toMatch(KILLED);
}

test("a hung server is killed and replaced, even if a command is using its node", async () => {
  const { start } = await setUp();
  const server = await (await start()).exec("create table t as select 1");
  await server.run(listen);
  const command = await start();

  await expectKilled(server, () => void /(a+)+$/.test(`${"a".repeat(80)}b`));

  expect(await command.ended).toBe(75);
  expect(await (await start()).values("select * from t")).toEqual([1]);
});

test("a process is killed if its node's thread is stuck outside SQL", async () => {
  const { start } = await setUp(`import { existsSync } from "node:fs";
    setInterval(() => existsSync("hang") && (${String(block)})(), 20);`);
  const program = await start();

  await expectKilled(program, () => process.getBuiltinModule("node:fs").writeFileSync("hang", ""));

  expect(program.log).toContain("its node has been blocked");
});

test("a hung guest is killed, and its host carries on", async () => {
  const { start } = await setUp();
  const host = await start();

  await expectKilled(await start());

  expect(await host.values("select 1")).toEqual([1]);
});

test("a hung command that hosts the node isn't killed until the server has left", async () => {
  const { start } = await setUp();
  const command = await start();
  const server = await start();

  command.run(block).catch(() => {});

  await expect.poll(() => command.log).toContain("won't be killed");
  expect(await server.values("select 1")).toEqual([1]);
  await server.exit();
  expect(await command.ended).toBe("SIGKILL");
});

test("a loop of local reads and a single long one both count as running", async () => {
  const program = await (await setUp()).start();

  await program.run(({ db }, ms) => {
    const count = db.prepare(`
      with recursive n (i) as (select 1 union all select i + 1 from n where i < ?)
      select count(*) from n`);
    const timeOf = (rows: number) => {
      const startMs = performance.now();
      count.get(rows);
      return performance.now() - startMs;
    };
    for (const endMs = performance.now() + ms; performance.now() < endMs;) timeOf(1);
    for (let rows = 1e6; timeOf(rows) < ms;) rows *= 2;
  }, 1.5 * LIMIT_MS);

  expect(await program.values("select 1")).toEqual([1]);
});

test("a slow startup and a blocked worker thread aren't hangs", async () => {
  const { launch } = await setUp();

  const { ended } = launch(`
    require("better-sqlite3");
    const { isMainThread, Worker } = require("node:worker_threads");
    if (isMainThread) new Worker(__filename);
    if (isMainThread) block(undefined, ${PAST_LIMIT_MS});
    else setImmediate(block, undefined, ${PAST_LIMIT_MS});`);

  expect(await ended).toMatchObject({ exitCode: 0 });
});

test.for([
  ["the main thread, next to a busy worker", "isMainThread"],
  ["a server in a worker thread", "!isMainThread && (listen(), true)"],
] as const)("a hang in %s kills the process", async ([, hangs]) => {
  const { launch } = await setUp();

  const { ended } = launch(`
    const db = require("better-sqlite3")("shop.db");
    const { isMainThread, Worker } = require("node:worker_threads");
    if (isMainThread) new Worker(__filename);
    setInterval(() => db.exec("select 1"), 100);
    if (${hangs}) setImmediate(block);`);

  expect(await ended).toEqual({ exitCode: undefined, output: expect.stringMatching(KILLED) });
});

test("a hung node:cluster worker is killed, and then so is a hung primary", async () => {
  const { launch } = await setUp();

  const { ended } = launch(`
    require("better-sqlite3");
    const cluster = require("node:cluster");
    if (cluster.isPrimary) {
      cluster.fork().on("listening", () => cluster.fork({ HANGS: "true" }));
      cluster.once("exit", () => block());
    } else {
      listen();
      if (process.env.HANGS) setImmediate(block);
    }`);

  const { exitCode, output } = await ended;
  expect([exitCode, output.match(new RegExp(KILLED, "g"))?.length]).toEqual([undefined, 2]);
});

describe("with the inspector open", () => {
  async function attachDebugger(program: Program): Promise<WebSocket> {
    const url = await program.run(() => {
      const inspector = process.getBuiltinModule("node:inspector");
      inspector.open(0);
      return inspector.url();
    });
    const socket = new WebSocket(String(url));
    onTestFinished(() => socket.close());
    await once(socket, "open");
    return socket;
  }

  test("a program can stay at a breakpoint, or in a call that can't be interrupted", async () => {
    const program = await (await setUp()).start();
    const socket = await attachDebugger(program);
    const send = (method: string) => socket.send(JSON.stringify({ id: 1, method }));
    const { promise: resumed, resolve } = Promise.withResolvers();
    socket.addEventListener("message", ({ data }) => {
      const { method } = JSON.parse(data);
      if (method === "Debugger.paused") setTimeout(send, PAST_LIMIT_MS, "Debugger.resume");
      if (method === "Debugger.resumed") resolve(undefined);
    });

    send("Debugger.enable");
    send("Debugger.pause");
    await Promise.race([resumed, program.ended]);
    await program.run((_scope, ms) => {
      const { execFileSync } = process.getBuiltinModule("node:child_process");
      execFileSync(process.execPath, ["-e", `setTimeout(() => {}, ${ms})`]);
    }, PAST_LIMIT_MS);

    expect(await program.values("select 1")).toEqual([1]);
  });

  test.runIf(process.platform === "linux")(
    "the limit applies once the debugger leaves",
    async () => {
      const program = await (await setUp()).start();

      (await attachDebugger(program)).close();

      await expectKilled(program);
    },
  );
});
