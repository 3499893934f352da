// Programs that import the driver directly, in real processes.

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, vi } from "vitest";
import { Project, threeNodes } from "./support/project.ts";

const PRELUDE = `
  const Database = require("@quorate/better-sqlite3");
  const { existsSync } = require("node:fs");
  const attempt = (run) => {
    try {
      run();
    } catch (error) {
      console.log(error instanceof Database.SqliteError, error.code, error.outcome);
    }
  };`;

function newProject(options?: string) {
  const project = new Project(options);
  const launch = (program: string, variables: NodeJS.ProcessEnv) =>
    project.launch(PRELUDE + program, variables);
  return { cwd: project.cwd, launch };
}

test("a script ends by itself, closes its node last, and has one database", async () => {
  const { cwd, launch } = newProject();
  const first = launch(
    `Database("shop.db").exec("create table t (a)").close();
    const db = new Database("./shop.db");
    attempt(() => new Database("other.db"));
    process.on("exit", () => db.exec("insert into t values ('at exit')").close());`,
    { QUORATE_DATA: "data" },
  );
  expect(await first.ended).toEqual({ exitCode: 0, output: "true QUORATE_OPTIONS_INVALID none\n" });

  // Only a node that was closed has copied its last writes to the file.
  const folder = join(cwd, "data/sqlite");
  const file = readdirSync(folder).find((name) => /^database-\d+\.sqlite$/.test(name)) ?? "";
  expect(readFileSync(join(folder, file), "latin1")).toContain("at exit");

  const second = launch(`attempt(() => new Database("other.db"))`, { QUORATE_DATA: "data" });
  expect((await second.ended).output).toBe("true QUORATE_STORAGE_MISMATCH none\n");
});

test("a call fails if the node's thread dies abruptly, and the next call works", async () => {
  const { launch } = newProject(`
    export default { onEvent() {}, setup: (db) => db.function("die", () => process.reallyExit(7)) };`);
  const program = launch(
    `const db = new Database("shop.db");
    attempt(() => db.exec("create table t as select die()"));
    console.log(db.prepare("select 1").pluck().get());
    db.close();`,
    {},
  );
  const output = "true QUORATE_WORKER_FAILED unknown\n1\n";
  expect(await program.ended).toEqual({ exitCode: 0, output });
});

test("the constructor throws if no majority runs, and the script still ends", async () => {
  const { launch } = newProject("export default { onEvent() {}, timeoutMs: 100 }");
  const [alone] = await threeNodes();
  const { exitCode, output } = await launch(`new Database("shop.db")`, alone).ended;
  expect(output).toMatch(/increase `timeoutMs`[^]*QUORATE_NO_LEADER[^]*outcome: 'none'/);
  expect(exitCode).toBe(1);
});

test("the constructor throws if the data is lost and the archive has it", async () => {
  const variables = { QUORATE_ARCHIVE: temporaryDirectory() };
  const first = newProject("export default {}").launch(`Database("shop.db").close()`, variables);
  expect((await first.ended).output).toContain(`archive "${variables.QUORATE_ARCHIVE}" is empty`);
  const { launch } = newProject("export default { onEvent() {}, timeoutMs: 100 }");
  const { exitCode, output } = await launch(`new Database("shop.db")`, variables).ended;
  expect(output).toMatch(/already contains a cluster[^]*quorate restore/);
  expect(exitCode).toBe(1);
});

/** Reports the role of the node, and keeps the wait without a majority short. */
const CLUSTER_OPTIONS = `
  import { writeFileSync } from "node:fs";
  const onEvent = ({ type, role }) => {
    if (type === "roleChanged") writeFileSync(process.env.QUORATE_DATA + ".role", role);
  };
  export default { timeoutMs: 3000, onEvent };`;

/** Migrates like most tools: it checks first, and outside of its transaction. */
const MEMBER = `
  const name = process.env.QUORATE_DATA;
  const pause = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
  const retry = (run) => {
    for (;;) {
      try {
        return run();
      } catch (error) {
        if (!error.code?.startsWith("QUORATE_")) throw error;
      }
    }
  };
  const awaitPhase = (phase) => {
    while (!existsSync(phase)) pause(20);
  };
  const db = retry(() => new Database("shop.db"));
  retry(() => {
    if (db.pragma("user_version", { simple: true }) === 1) return;
    pause(500);
    db.transaction(() => db.exec("create table t (id primary key); pragma user_version = 1"))();
  });
  console.log("migrated");

  awaitPhase("write");
  const insert = retry(() => db.prepare("insert or ignore into t values (?)"));
  let count = 0;
  for (let rest = 10; rest > 0; rest -= existsSync("killed") ? 1 : 0) {
    retry(() => insert.run(name + " " + count));
    console.log("acknowledged " + name + " " + count++ + ";");
    pause(20);
  }
  console.log("written");

  awaitPhase("read");
  console.log("rows", JSON.stringify(retry(() => db.prepare("select id from t").pluck().all())));
  awaitPhase("alone");
  attempt(() => insert.run("without a majority"));
  process.kill(process.pid, "SIGKILL");`;

test("three processes migrate once, lose nothing with their leader, and need a majority", async () => {
  const { cwd, launch } = newProject(CLUSTER_OPTIONS);
  const begin = (phase: string) => writeFileSync(join(cwd, phase), "");
  const all = (await threeNodes()).map((variables) => launch(MEMBER, variables));
  await Promise.all(all.map((each) => each.printed("migrated")));
  begin("write");
  await Promise.all(all.map((each) => each.printed(" 5;")));

  const isLeader = (at: number) => {
    const file = join(cwd, `n${at}.role`);
    return existsSync(file) && readFileSync(file, "utf8") === "leader";
  };
  const leader = await vi.waitUntil(() => all.find((_each, at) => isLeader(at)), 60_000);
  await leader[Symbol.asyncDispose]();
  begin("killed");
  const survivors = all.filter((each) => each !== leader);
  await Promise.all(survivors.map((each) => each.printed("written")));
  begin("read");
  await Promise.all(survivors.map((each) => each.printed("]\n")));
  await survivors[0]?.[Symbol.asyncDispose]();
  begin("alone");

  const outputs = (await Promise.all(all.map(({ ended }) => ended))).map(({ output }) => output);
  const acknowledged = outputs.join("").match(/(?<=^acknowledged ).*(?=;)/gm) ?? [];
  const last = (await survivors[1]?.ended)?.output ?? "";
  expect(JSON.parse(/^rows (.*)/m.exec(last)?.[1] ?? "")).toEqual(
    expect.arrayContaining(acknowledged),
  );
  expect(last).toMatch(/^true QUORATE_\w+ (none|unknown)$/m);
});

test("with only QUORATE_DATA, the node of the last run starts without a connection", async () => {
  const { cwd, launch } = newProject();
  await launch(`new Database("shop.db")`, { QUORATE_DATA: "data" }).ended;
  const isListening = () => existsSync(join(cwd, "data/driver.sock"));
  expect(isListening()).toBe(false);

  launch("setInterval(() => {}, 1000)", { QUORATE_DATA: "data" });

  await expect.poll(isListening).toBe(true);
});
