// Programs that import the driver directly, in real processes.

import { randomBytes } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";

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

/**
 * `options` is the source of the module that `QUORATE_OPTIONS_FILE` names. Without `onEvent`, the
 * warnings about a slow machine would be a part of the output.
 */
function newProject(options = "export default { onEvent() {} }") {
  const cwd = temporaryDirectory();
  mkdirSync(join(cwd, "node_modules/@quorate"), { recursive: true });
  symlinkSync(join(import.meta.dirname, ".."), join(cwd, "node_modules/@quorate/better-sqlite3"));
  writeFileSync(join(cwd, "options.mjs"), options);
  const launch = (program: string, variables: NodeJS.ProcessEnv) => {
    const name = `${randomBytes(4).toString("hex")}.cjs`;
    writeFileSync(join(cwd, name), PRELUDE + program);
    const env = { QUORATE_OPTIONS_FILE: "options.mjs", ...variables };
    return start([process.execPath, "--conditions=quorate-source", name], { cwd, env });
  };
  return { cwd, launch };
}

async function threeNodes(): Promise<NodeJS.ProcessEnv[]> {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const shared = {
    QUORATE_SECRET: randomBytes(32).toString("hex"),
    QUORATE_PEERS: addresses.join(),
  };
  return addresses.map((QUORATE_LISTEN, at) => ({
    ...shared,
    QUORATE_LISTEN,
    QUORATE_DATA: `n${at}`,
  }));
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

test("a call fails if the node's thread dies without its exit handlers, and the next works", async () => {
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
  const [alone = {}] = await threeNodes();
  const { exitCode, output } = await launch(`new Database("shop.db")`, alone).ended;
  expect(output).toMatch(/raise timeoutMs[^]*QUORATE_NO_LEADER[^]*outcome: 'none'/);
  expect(exitCode).toBe(1);
});

test("the constructor throws if the data is lost and the archive has it", async () => {
  const variables = { QUORATE_ARCHIVE: temporaryDirectory() };
  await newProject().launch(`new Database("shop.db").close()`, variables).ended;
  const { launch } = newProject("export default { onEvent() {}, timeoutMs: 100 }");
  const { exitCode, output } = await launch(`new Database("shop.db")`, variables).ended;
  expect(output).toMatch(/already has a cluster[^]*quorate restore/);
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
  onTestFinished(async () => {
    for (const each of all) await each[Symbol.asyncDispose]();
  });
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

test("with QUORATE_RESTORE_IF_EMPTY, a database that must exist returns on a new machine", async () => {
  const variables = { QUORATE_ARCHIVE: temporaryDirectory(), QUORATE_RESTORE_IF_EMPTY: "true" };
  const write = `Database("shop.db").exec("create table t as select 'kept' as a")`;
  await newProject().launch(write, variables).ended;
  const read = `const db = Database("shop.db", { fileMustExist: true });
    console.log(db.prepare("select a from t").get().a);`;
  const restored = newProject().launch(read, variables);
  expect(await restored.ended).toEqual({ exitCode: 0, output: "kept\n" });
});
