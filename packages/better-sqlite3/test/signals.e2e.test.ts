// With the preload, a signal ends a program as usual, but the archive first gets the last writes.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { writePlain } from "./support/plain-files.ts";
import { preload, Project, threeNodes } from "./support/project.ts";

/** Returns an archive in which the last write is not due during the test. */
function slowArchive() {
  const archive = temporaryDirectory();
  const variables = { QUORATE_ARCHIVE: archive, QUORATE_ARCHIVE_INTERVAL_MS: "600000" };
  const isUploaded = () =>
    readdirSync(archive, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .some((file) => readFileSync(join(file.parentPath, file.name)).includes("the last write"));
  return { variables, isUploaded };
}

async function startWriter() {
  const { variables, isUploaded } = slowArchive();
  const program = await new Project().start(variables).exec("create table t (a)");
  await program.exec("insert into t values ('the last write')");
  return { program, isUploaded };
}

test.for(["SIGTERM", "SIGINT", "SIGHUP"] as const)(
  "without a handler, the program dies of %s after the upload, and runs no exit listener",
  async (signal) => {
    const { program, isUploaded } = await startWriter();
    await program.run(() => void process.on("exit", () => console.error("exit")));

    expect(await program.stop(signal)).toBe(signal);

    expect(isUploaded()).toBe(true);
    expect(program.log).toBe("");
  },
);

test("a handler that was removed counts as none", async () => {
  const { program, isUploaded } = await startWriter();
  await program.run(() => void process.on("SIGTERM", () => {}));
  await program.run(() => void process.removeAllListeners("SIGTERM"));

  expect(await program.stop("SIGTERM")).toBe("SIGTERM");

  expect(isUploaded()).toBe(true);
});

test("a handler can still write, and chooses the exit code", async () => {
  const { program, isUploaded } = await startWriter();
  await program.run(({ db }) => {
    const finish = () => process.exit(db.prepare("insert into t values (1), (2)").run().changes);
    process.prependOnceListener("SIGTERM", () => setImmediate(finish));
  });

  expect(await program.stop("SIGTERM")).toBe(2);

  expect(isUploaded()).toBe(true);
});

test("a handler that raises the signal if it is alone, as signal-exit does, dies there", async () => {
  const { program, isUploaded } = await startWriter();
  await program.run(() => {
    process.on("SIGTERM", function raise() {
      if (process.listenerCount("SIGTERM") > 1) process.exit(1);
      process.off("SIGTERM", raise);
      process.kill(process.pid, "SIGTERM");
      process.exit(2);
    });
  });

  expect(await program.stop("SIGTERM")).toBe("SIGTERM");

  expect(isUploaded()).toBe(true);
});

test("a `once` handler that exits later if no listeners are left finds none", async () => {
  const { program, isUploaded } = await startWriter();
  await program.run(() => {
    const exitIfAlone = () => process.exit(process.listenerCount("SIGTERM") === 0 ? 0 : 1);
    process.once("SIGTERM", () => setImmediate(exitIfAlone));
  });

  expect(await program.stop("SIGTERM")).toBe(0);

  expect(isUploaded()).toBe(true);
});

test("the application can't see a listener, or remove it by accident", async () => {
  const { program, isUploaded } = await startWriter();

  const seen = await program.run(() => [
    ...process.eventNames().filter((name) => String(name).startsWith("SIG")),
    ...process.rawListeners("SIGTERM"),
    process.emit("SIGTERM"),
    Object.hasOwn(process, "emit"),
  ]);
  await program.run(() => void process.removeAllListeners("SIGTERM"));

  expect(seen).toEqual([false, false]);
  expect([await program.stop("SIGTERM"), isUploaded()]).toEqual(["SIGTERM", true]);
});

test("a second signal after a `once` handler has run still waits for the upload", async () => {
  const { program, isUploaded } = await startWriter();
  await program.run(() => {
    process.once("SIGTERM", () => setImmediate(() => console.error("handled")));
  });
  const ended = program.stop("SIGTERM");
  await expect.poll(() => program.log).toContain("handled");

  process.kill(program.pid, "SIGTERM");

  expect([await ended, isUploaded()]).toEqual(["SIGTERM", true]);
});

test("a script that receives a signal in its last statement dies of it", async () => {
  const script = `
    require("better-sqlite3")("shop.db");
    setImmediate(() => require("node:child_process").execSync("kill " + process.pid));`;

  const ended = await new Project().launch(script, preload).ended;

  expect(ended).toEqual({ exitCode: undefined, output: "" });
});

test("a signal just before a late first connection is not lost", async () => {
  const script = `
    const Database = require("better-sqlite3");
    setImmediate(() => {
      require("node:child_process").execSync("kill " + process.pid);
      Database("shop.db");
    });`;

  const ended = await new Project().launch(script, preload).ended;

  expect(ended).toEqual({ exitCode: undefined, output: "" });
});

test.for([
  ["a signal", "process.kill(process.pid)", undefined],
  ["the exit", "process.exit(3)", 3],
] as const)("%s stops the node of a worker thread too", async ([, end, exitCode]) => {
  const { variables, isUploaded } = slowArchive();
  const script = `
    const { isMainThread, parentPort, Worker } = require("node:worker_threads");
    if (isMainThread) return new Worker(__filename).on("message", () => ${end});
    const db = require("better-sqlite3")("shop.db").exec("create table t (a)");
    db.exec("insert into t values ('the last write')");
    parentPort.on("message", () => {}).postMessage("written");`;

  const ended = await new Project().launch(script, { ...preload, ...variables }).ended;

  expect([ended, isUploaded()]).toEqual([{ exitCode, output: "" }, true]);
});

test("a signal ends a start that waits for its cluster", async () => {
  const [alone] = await threeNodes();
  const project = new Project();
  writePlain(project.file, "row");
  // The constructor reads its options before it blocks.
  const script = `
    const Database = require("better-sqlite3");
    const signal = () => void require("node:child_process").execSync("kill " + process.pid);
    Database("shop.db", { get timeout() { return signal() ?? 0; } });`;

  const ended = await project.launch(script, { ...preload, ...alone }).ended;

  expect(ended).toEqual({ exitCode: undefined, output: "" });
});

test.for([
  ["only inherits the preload", "", preload],
  ["imports the driver directly", `require("@quorate/better-sqlite3")("shop.db");`, {}],
] as const)("a process that %s doesn't catch signals", async ([, source, variables]) => {
  const script = `${source} setImmediate(() => {
    console.log(process.listeners("SIGTERM"));
    require("node:child_process").execSync("kill " + process.pid);
    console.log("caught");
  });`;

  const ended = await new Project().launch(script, variables).ended;

  expect(ended).toEqual({ exitCode: undefined, output: "[]\n" });
});
