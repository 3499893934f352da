// The preload replicates the one named file, however a program loads better-sqlite3.

import { readdirSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { contentOf } from "../src/file/marker.ts";
import { readPlain } from "./support/plain-files.ts";
import { preload, Project } from "./support/project.ts";

const directoriesOfNodes = ({ cwd }: Project) =>
  readdirSync(cwd).filter((name) => name.endsWith(".quorate"));

test("import, require and a worker thread all reach the replicated database", async () => {
  const project = new Project();
  const script = `
    import Database from "better-sqlite3";
    import { once } from "node:events";
    import { createRequire } from "node:module";
    import { isMainThread, Worker } from "node:worker_threads";
    const require = createRequire(import.meta.url);
    const db = new Database("shop.db");
    if (isMainThread) {
      db.exec("create table t as select 'import' as a");
      require("better-sqlite3")("./shop.db").exec("insert into t values ('require')");
      await once(new Worker(import.meta.filename), "exit");
      console.log(...db.prepare("select a from t").pluck().all());
    } else {
      db.exec("insert into t values ('worker')");
    }`;

  const ended = await project.launch(script, preload).ended;

  expect(ended).toEqual({ exitCode: 0, output: "import require worker\n" });
  expect(contentOf(project.file)).toBe("marker");
});

test("other databases go to the original, behind the same classes", async () => {
  const project = new Project();
  const program = project.start();

  const traits = await program.run(({ Database }) => {
    class Own extends Database {}
    return ["shop.db", "cache.db", ":memory:"].map((name) => {
      const db = new Own(name).exec("create table t as select 1 as a");
      try {
        return db.exec("mistake");
      } catch (error) {
        const hasClasses = db instanceof Own && error instanceof Database.SqliteError;
        return { hasClasses, memory: db.memory, isReplicated: "outcome" in Object(error) };
      }
    });
  });
  await program.exit();

  expect(traits).toEqual([
    { hasClasses: true, memory: false, isReplicated: true },
    { hasClasses: true, memory: false, isReplicated: false },
    { hasClasses: true, memory: true, isReplicated: false },
  ]);
  expect(readPlain(project.path("cache.db"))).toEqual([1]);
  expect(directoriesOfNodes(project)).toEqual(["shop.db.quorate"]);
  expect(program.log).toBe("");
});

test("a process that only inherits NODE_OPTIONS, as npm does, starts no node", async () => {
  const project = new Project();

  const ended = await project.launch(`require("node:child_process")`, preload).ended;

  expect(ended).toEqual({ exitCode: 0, output: "" });
  expect(directoriesOfNodes(project)).toEqual([]);
});

test("a child process in another folder uses the database of its parent", async () => {
  const script = `
    const db = require("better-sqlite3")(__dirname + "/shop.db");
    if (process.argv[2] === "child") {
      console.log(db.prepare("select a from t").get().a);
    } else {
      db.exec("create table t as select 'of the parent' as a");
      require("node:fs").mkdirSync("jobs");
      const options = { cwd: "jobs", stdio: "inherit" };
      require("node:child_process").execFileSync(process.execPath, [__filename, "child"], options);
    }`;

  const ended = await new Project().launch(script, { ...preload, QUORATE_DATA: "data" }).ended;

  expect(ended).toEqual({ exitCode: 0, output: "of the parent\n" });
});

test("a misspelt name stops the program, and neither database is created", async () => {
  const project = new Project();
  const script = 'require("better-sqlite3")("shop.db").exec("create table t (a)")';

  const ended = await project.launch(script, { ...preload, QUORATE_DATABASE: "shpo.db" }).ended;

  expect(ended.exitCode).toBe(1);
  expect(ended.output).toMatch(/shop\.db", which wouldn't be .*QUORATE_DATABASE .*shpo\.db/);
  expect(readdirSync(project.cwd).filter((name) => name.endsWith(".db"))).toEqual([]);
});

test("a local file can be opened first if the named file exists, even if it's empty", async () => {
  const project = new Project();
  writeFileSync(project.file, "");
  const script = `for (const name of ["cache.db", "shop.db"]) {
    require("better-sqlite3")(name).exec("create table t as select 1 as a");
  }`;

  const ended = await project.launch(script, preload).ended;

  expect(ended).toEqual({ exitCode: 0, output: expect.stringMatching(/cache\.db" is not repl/) });
  expect(contentOf(project.file)).toBe("marker");
  expect(readPlain(project.path("cache.db"))).toEqual([1]);
});

test("a write to the named file with another driver is reported", async () => {
  const script = `new (require("node:sqlite").DatabaseSync)("shop.db").exec("create table t (a)")`;

  const { output } = await new Project().launch(script, preload).ended;

  expect(output).toMatch(/shop\.db" is not replicated.* without .*the driver/);
});

test.for([undefined, "", ":memory:", "file:shop.db"])(
  "the program does not start if QUORATE_DATABASE is %j",
  async (QUORATE_DATABASE) => {
    const ended = await new Project().launch("", { ...preload, QUORATE_DATABASE }).ended;

    expect(ended.output).toMatch(
      /QUORATE_OPTIONS_INVALID: .*QUORATE_DATABASE .*(isn't set|is invalid)/,
    );
    expect(ended.exitCode).toBe(1);
  },
);

test("a variable that is set after the node's start, as by dotenv, is rejected", async () => {
  const program = new Project().start();

  await program.run(() => (process.env["QUORATE_PEERS"] = "a:1,b:1,c:1"));

  await expect(program.open()).rejects.toThrow(/QUORATE_PEERS .*after the node.*--env-file/);
});

test("a loader that reads CommonJS itself, as tsx does, gets the driver too", async () => {
  const project = new Project();
  const script = `
    const { readFileSync } = require("node:fs");
    require.extensions[".js"] = (loaded, path) => loaded._compile(readFileSync(path, "utf8"), path);
    require("better-sqlite3")("shop.db");`;

  await project.launch(script, preload).ended;

  expect(contentOf(project.file)).toBe("marker");
});

test("children without a database run in any folder, and with any environment", async () => {
  const script = `
    const { execFileSync, fork } = require("node:child_process");
    if (process.send === undefined) {
      execFileSync(process.execPath, ["-p", "'elsewhere'"], { cwd: "/", stdio: "inherit" });
      fork(__filename, { env: { ...process.env, QUORATE_DATABASE: undefined } });
    } else console.log("forked");`;

  const ended = await new Project().launch(script, preload).ended;

  expect(ended).toEqual({ exitCode: 0, output: "elsewhere\nforked\n" });
});

test("a program that deletes its file to begin afresh does not get the old rows", async () => {
  const program = await new Project().start().open();

  await program.run(() => process.getBuiltinModule("node:fs").rmSync("shop.db"));

  const opening = program.run(({ Database }) => Database("shop.db").name);
  await expect(opening).rejects.toThrow(/was deleted.*only a marker/);
});
