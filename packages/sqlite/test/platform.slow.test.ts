// The checks with which `openDatabase` begins: its options, the runtime, the file system, `setup`.

import { execFile } from "node:child_process";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { promisify } from "node:util";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { describe, expect, it, onTestFinished } from "vitest";
import { openDatabase } from "../src/index.ts";
import { offerForTemporaryFiles } from "../src/sql/temporary-files.ts";
import { checkPlatform, checkSystem, type System } from "../src/start/platform.ts";

const unsupported = (reason: string) =>
  expect.objectContaining({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: expect.stringContaining(reason),
  });

describe("the runtime", () => {
  const oldest: System = { platform: "linux", sqliteVersion: "3.51.3" };

  it.each<Partial<System>>([{}, { platform: "darwin" }, { sqliteVersion: "3.100.0" }])(
    "is accepted with %j",
    (details) => {
      expect(() => checkSystem({ ...oldest, ...details })).not.toThrow();
    },
  );

  it.each<[string, Partial<System>]>([
    ["has 3.51.2", { sqliteVersion: "3.51.2" }],
    ["has 3.9.9", { sqliteVersion: "3.9.9" }],
    ["Windows", { platform: "win32" }],
  ])("is rejected with the reason: %s", (reason, details) => {
    expect(() => checkSystem({ ...oldest, ...details })).toThrow(unsupported(reason));
  });

  it("without node:sqlite imports the package, and is rejected before a file is made", async () => {
    const cwd = temporaryDirectory();
    const program = `
      const { openDatabase } = await import("${new URL("../src/index.ts", import.meta.url).href}");
      await openDatabase().catch((error) => console.log(error.code, error.message));`;
    const flags = ["--no-experimental-sqlite", "--conditions=quorate-source"];

    const { stdout } = await promisify(execFile)(process.execPath, [...flags, "-e", program], {
      cwd,
    });

    expect(stdout).toMatch(/^QUORATE_RUNTIME_UNSUPPORTED .* `node:sqlite` module isn't available/);
    expect(fs.readdirSync(cwd)).toEqual([]);
  });
});

describe("the file system", () => {
  it("keeps no file of the check, and the files of a running node are not touched", async () => {
    const directory = temporaryDirectory();
    fs.writeFileSync(join(directory, "open-wal"), "frames");

    await checkPlatform(directory, undefined);

    expect(fs.readdirSync(directory)).toEqual(["open-wal"]);
    expect(fs.readFileSync(join(directory, "open-wal"), "utf8")).toBe("frames");
  });

  it.each([
    ["NFS", 0x6969n],
    ["SMB", BigInt.asIntN(32, 0xff534d42n)],
    ["9p", 0x01021997n],
  ])("is rejected if it is %s", async (name, type) => {
    // Only Linux reports these types.
    const { platform } = process;
    Object.defineProperty(process, "platform", { value: "linux" });
    onTestFinished(() => void Object.defineProperty(process, "platform", { value: platform }));
    replace("statfsSync", () => ({ type }));

    const opened = openDatabase({ data: temporaryDirectory() });

    await expect(opened).rejects.toEqual(unsupported(`network file system (${name})`));
  });

  it("is rejected if it has no hard links", async () => {
    const data = temporaryDirectory();
    replace("linkSync", () => {
      throw Object.assign(new Error("not permitted"), { code: "EPERM", syscall: "link" });
    });

    await expect(openDatabase({ data })).rejects.toEqual(unsupported("support hard links"));

    expect(fs.readdirSync(data, { recursive: true })).toEqual(["sqlite"]);
  });

  it("is rejected if mapped memory does not show the writes to a file", async () => {
    const { writeSync } = fs;
    const WAL_INDEX_HEADER_BYTES = 96;
    replace("writeSync", (...args: [number, Uint8Array, number, number, number]) =>
      args[3] === WAL_INDEX_HEADER_BYTES ? args[3] : writeSync(...args),
    );

    const opened = openDatabase({ data: temporaryDirectory() });

    await expect(opened).rejects.toEqual(unsupported("memory-mapped"));
  });

  it("reports a directory that cannot be created like start", async () => {
    const parent = temporaryDirectory();
    fs.writeFileSync(join(parent, "file"), "");
    const data = join(parent, "file", "data");
    const { code, message, hint } = await start({ state: {}, data }).catch((error) => error);

    await expect(openDatabase({ data })).rejects.toMatchObject({ code, message, hint });
  });
});

describe("a setup", () => {
  it.each<[string, (connection: DatabaseSync) => unknown, string]>([
    ["throws", () => JSON.parse("{"), "JSON"],
    ["is async", async (connection) => connection.exec(await Promise.resolve("")), "a promise"],
    ["writes", (connection) => connection.exec("create table t (a)"), "readonly"],
    ["unlocks the schema", (connection) => connection.exec("pragma writable_schema=1"), "schema"],
    ["attaches a file", (connection) => connection.exec("attach ':memory:' as m"), "ATTACH"],
    ["leaves a savepoint open", (connection) => connection.exec("savepoint s"), "savepoint"],
    ["closes the connection", (connection) => connection.close(), "not open"],
  ])("that %s fails the start", async (_title, setup, reason) => {
    const data = temporaryDirectory();

    await expect(openDatabase({ data, setup })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      message: expect.stringMatching(`^the \`setup\` function failed: .*${reason}`),
    });

    expect(fs.readdirSync(data, { recursive: true })).toEqual(["sqlite"]);
  });
});

describe("an option", () => {
  it.each([
    ["form", { form: "shop.db" }, /data, .*from, .*peers, .*secret, setup/],
    ["clock", { clock: {} }, /cluster, codec/],
    ["limits.size", { limits: { size: 1 } }, /maxCommandBytes/],
  ])("with the unknown name %s is reported with the known names", async (name, options, hint) => {
    await expect(openDatabase(options as never)).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      message: expect.stringContaining(`unknown option \`${name}\``),
      hint: expect.stringMatching(hint),
    });
  });

  it.each([{ worker: false }, { from: "" }, { setup: 1 }, { storage: {} }])(
    "with a wrong value is rejected: %j",
    async (options) => {
      await expect(openDatabase(options as never)).rejects.toMatchObject({
        code: "QUORATE_OPTIONS_INVALID",
        hint: expect.stringMatching(/fix this option .*openDatabase/),
      });
    },
  );
});

describe("the temporary files of SQLite", () => {
  it("stay in the system's place if that is writable", () => {
    offerForTemporaryFiles(temporaryDirectory());
    using connection = new DatabaseSync(":memory:");
    expect(connection.prepare("pragma temp_store_directory").all()).toEqual([]);
  });

  it("are in the data directory of a read-only container", async () => {
    const data = join(temporaryDirectory(), "Ada's");
    allowWritesOnlyIn(data);
    await using db = await openDatabase({ data });
    await db.execute(`create table posts as
      with recursive n(i) as (select 1 union all select i + 1 from n where i < 200)
      select hex(randomblob(500)) as body from n`);

    // The file doesn't have a name, so only its descriptor shows where it is.
    const openFiles = await db.transaction(async (tx) => {
      await tx.execute("update posts set body = lower(body)");
      const descriptors = fs.globSync("/proc/self/fd/*");
      return descriptors.filter(fs.existsSync).map((path) => fs.readlinkSync(path));
    });

    const unnamed = openFiles.filter((path) => path.endsWith(" (deleted)"));
    expect(unnamed).toContainEqual(expect.stringContaining(`${db.engine.directory}/`));
  });
});

function allowWritesOnlyIn(directory: string): void {
  replace("accessSync", (path: string) => {
    if (!path.startsWith(directory)) throw new Error("EROFS");
  });
  onTestFinished(() => {
    using connection = new DatabaseSync(":memory:");
    connection.exec("pragma temp_store_directory = ''");
  });
}

/** Replaces a function of `node:fs` until the test ends. */
function replace(name: keyof typeof fs, replacement: unknown): void {
  const assign = (value: unknown): void => {
    Reflect.set(fs, name, value);
    syncBuiltinESMExports();
  };
  const original = fs[name];
  assign(replacement);
  onTestFinished(() => assign(original));
}
