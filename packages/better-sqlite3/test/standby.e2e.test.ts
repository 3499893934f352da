// Real processes with QUORATE_STANDBY. The tests in standby/ cover crashes and partitions.

import { writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Scope } from "./support/obey.ts";
import { readPlain, writePlain } from "./support/plain-files.ts";
import { loneStandby, preload, Project, threeNodes } from "./support/project.ts";

const ALL = "select a from t";
const STANDBY = { QUORATE_STANDBY: "true" };

function retryForEver({ db }: Scope): never {
  console.error("retrying");
  for (;;) {
    try {
      db.exec("select 1");
    } catch {
      // No timer runs meanwhile.
    }
  }
}

/** Starts a server from inside a SQL function, when the driver is unable to notify the node. */
function listen({ db }: Scope): void {
  db.function("listen", () => void process.getBuiltinModule("node:net").createServer().listen(0));
  db.exec("select listen()");
}

test("one program runs, its commands share its role, and a standby follows it", async () => {
  const project = new Project("export default { timeoutMs: 120_000, onEvent() {} }");
  writeFileSync(project.path("handler.cjs"), "process.on('SIGTERM', () => {})");
  const withHandler = { NODE_OPTIONS: `--require ./handler.cjs ${preload.NODE_OPTIONS}` };
  const nodes = (await threeNodes()).map((variables) => {
    const program = project.start({ ...variables, ...STANDBY, ...withHandler });
    return { variables, program, findsFile: program.findsFile() };
  });
  const nextActive = (among: typeof nodes) =>
    Promise.any(among.map((node) => node.findsFile.then(() => node)));

  const first = await nextActive(nodes);
  expect(await first.findsFile).toBe(false);
  await first.program.exec("create table t as select 'server' as a");
  const inheriting = { ...first.variables, QUORATE_STANDBY: undefined };
  const command = await project.start(inheriting).exec("insert into t values ('command')");
  const standbys = nodes.filter((node) => node !== first);
  const exempt = project.start({ ...standbys[0]?.variables, QUORATE_STANDBY: "false" });
  await exempt.exec("insert into t values ('exempt')");
  await exempt.exit();
  for (const { program } of standbys) await expect.poll(() => program.log).toContain("a standby");

  command.run(retryForEver).catch(() => {});
  await expect.poll(() => command.log).toContain("retrying");

  await first.program.exit();

  expect([await first.program.ended, await command.ended]).toEqual([0, 75]);
  const second = await nextActive(standbys);
  expect(await second.findsFile).toBe(true);
  expect(await second.program.values(ALL)).toEqual(["server", "command", "exempt"]);
  const handlers = await second.program.run(() => String(process.listeners("SIGTERM")));
  expect(handlers).toBe("() => {}");
  for (const { program, variables } of standbys.filter((node) => node !== second)) {
    const waiting = project.start({ ...variables, ...STANDBY });
    await expect.poll(() => waiting.log).toContain("QUORATE_STANDBY=false");
    expect(await program.stop("SIGTERM")).toBe("SIGTERM");
  }
});

describe("with a background worker running the node", () => {
  async function setUp() {
    const project = new Project("export default { voters: 1, onEvent() {} }");
    const variables = { ...preload, ...(await loneStandby()) };
    const start = () => project.start(variables).open();
    const launch = (script: string) => project.launch(script, variables);
    return { worker: await start(), start, launch };
  }

  test("the role is given up when the last server exits, and no sooner", async () => {
    const { worker, start, launch } = await setUp();
    // The command's main thread doesn't start a server, but its worker thread and cluster worker
    // both do.
    const command = launch(`
      require("better-sqlite3");
      const cluster = require("node:cluster");
      const { isMainThread, Worker } = require("node:worker_threads");
      cluster.schedulingPolicy = cluster.SCHED_NONE;
      if (cluster.isPrimary && isMainThread) {
        new Worker(__filename).on("exit", () => cluster.fork());
      } else {
        require("node:net").createServer().listen(0, () => setImmediate(() => process.exit(1)));
      }`);
    expect(await command.ended).toMatchObject({ exitCode: 0 });
    const [first, second] = await Promise.all([start(), start()]);
    await Promise.all([first.run(listen), second.run(listen)]);
    await second.exec("create table t as select 1 as a");

    await first.exit();
    await second.exec("insert into t values (2)");
    expect(await worker.values(ALL)).toEqual([1, 2]);
    await second.kill();

    expect(await worker.ended).toBe(75);
  });

  test("a node:cluster primary counts as the server, and outlives a crashed worker", async () => {
    const { worker, launch } = await setUp();

    const server = launch(`
      const db = require("better-sqlite3")("shop.db");
      const cluster = require("node:cluster");
      cluster.schedulingPolicy = cluster.SCHED_RR;
      if (cluster.isWorker) require("node:net").createServer().listen(0, () => process.exit(1));
      else cluster.fork().on("exit", () => db.exec("create table t (a)"));`);

    expect(await server.ended).toMatchObject({ exitCode: 0 });
    expect(await worker.ended).toBe(75);
  });
});

test.for([
  ["QUORATE_PEERS", "{}", { QUORATE_PEERS: "127.0.0.1:1,127.0.0.1:2" }],
  ["`peers`", '{ peers: ["127.0.0.1:1"] }', { QUORATE_STANDBY: "" }],
  ["`members`", '{ id: "a", members: { a: "127.0.0.1:1" } }', {}],
  ["a broker", "{ transport: { usesBroker: true } }", {}],
] as const)("a node with %s doesn't start without the variable", async ([, options, variables]) => {
  const project = new Project(`export default ${options}`);
  writePlain(project.file, "old");
  const script = 'require("better-sqlite3")("shop.db").exec("delete from t")';

  const ended = await project.launch(script, { ...preload, ...variables }).ended;

  expect(ended.exitCode).toBe(1);
  expect(ended.output).toMatch(/set QUORATE_STANDBY=true .*single process.*QUORATE_STANDBY=false/);
  expect(readPlain(project.file)).toEqual(["old"]);
});

test("without peers, the variable has no effect", async () => {
  const program = new Project().start(STANDBY);
  expect(await program.values("select 1")).toEqual([1]);
  expect(program.log).toBe("");
});

test("a worker thread is rejected, unless its main thread has become active first", async () => {
  const project = new Project("export default { voters: 1, onEvent() {} }");
  const [node] = await threeNodes();
  const variables = {
    ...preload,
    ...node,
    ...STANDBY,
    QUORATE_PEERS: node["QUORATE_LISTEN"],
    QUORATE_BOOTSTRAP_UNTIL: new Date(Date.now() + 7_200_000).toISOString(),
  };
  const script = `
    const { isMainThread, Worker } = require("node:worker_threads");
    if (isMainThread) new Worker(__filename);
    else require("better-sqlite3")("shop.db").exec("create table t (a)");`;
  const remedy = "--import better-sqlite3";

  expect((await project.launch(script, variables).ended).output).toContain(remedy);

  const corrected = { ...variables, NODE_OPTIONS: `${preload.NODE_OPTIONS} ${remedy}` };
  expect(await project.launch(script, corrected).ended).toMatchObject({ exitCode: 0 });
});
