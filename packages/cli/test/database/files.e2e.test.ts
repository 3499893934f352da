// Backup, recovery and inspection with the command line, on the real files of `openDatabase`.

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { serve } from "@quorate/server";
import { corruptSecondPage, state, tearCheckpoint } from "@quorate/sqlite/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { describe, expect, it } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { startServer } from "../../src/service/server.ts";
import { openDatabase } from "@quorate/sqlite";
import { quorate } from "./commands.ts";
import { adapters } from "../support/adapters.ts";

const PAGE_BYTES = 4096;
const found = { code: "QUORATE_STORAGE_MISMATCH", details: { reason: "database" } };

/** Returns a member with "tea" in its file, and "milk" only in its log. */
async function openShop(data: string) {
  const db = await openDatabase({ data, state });
  await db.migrate(["create table orders (item text)"]);
  await db.sql`insert into orders values ('tea')`;
  await db.node.takeSnapshot();
  await db.sql`insert into orders values ('milk')`;
  return db;
}

async function stoppedShop(): Promise<string> {
  const data = temporaryDirectory();
  const db = await openShop(data);
  await db.close();
  return data;
}

async function itemsIn(data: string): Promise<unknown[]> {
  await using db = await openDatabase({ data, state });
  const rows = await db.sql`select item from orders`;
  return rows.map(({ item }) => item);
}

function checksumsOfFilesIn(directory: string): Record<string, number> {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((e) => join(e.parentPath, e.name));
  return Object.fromEntries(paths.map((path) => [path, crc32(readFileSync(path))]));
}

describe("snapshot save and restore", () => {
  it("carry the database and the tables to a new cluster", async () => {
    const file = join(temporaryDirectory(), "shop.snapshot");
    const data = join(temporaryDirectory(), "restored");
    await using old = await openShop(temporaryDirectory());
    await using service = await serve(old.node, { access: "open" });
    await old.node.call.notes.set({ key: "motto", text: "Drink more" });

    expect(await quorate(["snapshot", "save", file], service)).toMatchObject({ exitCode: 0 });
    expect((await quorate(["snapshot", "inspect", file])).stdout).toContain("of SQLite pages");
    const restore = await quorate(["restore", file, "--data", data]);

    expect(restore).toMatchObject({ exitCode: 0 });
    expect((await quorate(["log", "verify", data])).stdout).toContain("8.0 KiB of SQLite pages");
    await expect(start({ data, state })).rejects.toMatchObject(found);
    const db = await openDatabase({ data, state });
    expect(await db.node.read.notes.get("motto")).toBe("Drink more");
    await db.sql`insert into orders values ('rum')`;
    await db.node.takeSnapshot();
    await db.close();
    expect(await itemsIn(data)).toEqual(["tea", "milk", "rum"]);
  });

  it("reject a file that is cut short, extended or changed, and write nothing", async () => {
    const file = join(temporaryDirectory(), "shop.snapshot");
    await using old = await openShop(temporaryDirectory());
    await using service = await serve(old.node, { access: "open" });
    await quorate(["snapshot", "save", file], service);
    const intact = readFileSync(file);
    const offsets = [0, 40, PAGE_BYTES, intact.length - 1];
    const cut = offsets.map((offset) => intact.subarray(0, offset));
    const changed = offsets.map((offset) => intact.with(offset, intact.readUInt8(offset) ^ 1));

    for (const bytes of [...cut, ...changed, Buffer.concat([intact, intact])]) {
      const data = temporaryDirectory();
      writeFileSync(file, bytes);
      const restore = await quorate(["restore", file, "--data", data]);
      expect(restore).toMatchObject({ exitCode: 1 });
      expect(readdirSync(data)).toEqual([]);
    }
  });
});

describe("a file of db.backup", () => {
  async function backUpShop(): Promise<string> {
    const file = join(temporaryDirectory(), "shop.db");
    await using old = await openShop(temporaryDirectory());
    await old.backup(file);
    return file;
  }

  it("is inspected and restored by the same commands, and imported only once", async () => {
    const file = await backUpShop();
    const data = temporaryDirectory();

    expect((await quorate(["snapshot", "inspect", file])).stdout).toContain("shop.db  SQLite file");
    expect(await quorate(["restore", file, "--data", data])).toMatchObject({ exitCode: 0 });

    await expect(start({ data, state })).rejects.toMatchObject(found);
    const db = await openDatabase({ data, state });
    await db.sql`insert into orders values ('rum')`;
    await db.close();
    expect(await itemsIn(data)).toEqual(["tea", "milk", "rum"]);
    expect(readdirSync(data)).not.toContain("restored-backup.db");
  });

  it("is rejected if it is cut short or corrupted, and nothing is written", async () => {
    const file = await backUpShop();
    const intact = readFileSync(file);
    const cut = [20, PAGE_BYTES, intact.length - 1].map((end) => intact.subarray(0, end));

    for (const bytes of [...cut, Buffer.from(intact).fill(7, PAGE_BYTES)]) {
      const data = temporaryDirectory();
      writeFileSync(file, bytes);
      const { stderr } = await quorate(["restore", file, "--data", data]);
      expect(stderr).toMatch(/SQLite file .* is corrupted/);
      expect(readdirSync(data)).toEqual([]);
    }
  });
});

describe("recover", () => {
  it("keeps the file, an unfinished checkpoint and the log, and changes no old file", async () => {
    const data = await stoppedShop();
    await tearCheckpoint(data);
    const into = join(temporaryDirectory(), "new");
    const before = checksumsOfFilesIn(data);

    const recovered = await quorate(["recover", "--data", data, "--into", into, "--yes"]);

    expect(recovered).toMatchObject({ exitCode: 0 });
    expect(checksumsOfFilesIn(data)).toEqual(before);
    expect(await itemsIn(into)).toEqual(["tea", "milk"]);
  });
});

describe("a corrupted page", () => {
  it("fails log verify and recover", async () => {
    const data = await stoppedShop();
    const recover = ["recover", "--data", data, "--into", join(data, "new"), "--yes"];
    expect(await quorate(["log", "verify", data])).toMatchObject({ exitCode: 0 });

    corruptSecondPage(data);

    for (const argv of [["log", "verify", data], recover]) {
      const { exitCode, stdout, stderr } = await quorate(argv);
      expect(stdout + stderr).toContain("checksum mismatch in 1 of them, starting at page 2");
      expect(stdout + stderr).toContain("export the intact data");
      expect(exitCode).toBe(1);
    }
    rmSync(join(data, "sqlite"), { recursive: true });
    expect(await quorate(["log", "verify", data])).toMatchObject({ exitCode: 1 });
  });
});

describe("a directory with a database", () => {
  it("is rejected unchanged by start, and by the command start", async () => {
    const data = await stoppedShop();
    const before = checksumsOfFilesIn(data);
    const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
    const storage = { type: "file" };
    const config = checkConfig({ cluster: "quorate", id: "n1", data, members, storage }, "test", {
      adapters,
    });

    const service = startServer({ state, version: "1.0.0" }, config, { write: () => {} });

    await expect(service).rejects.toMatchObject(found);
    await expect(start({ data, state })).rejects.toMatchObject(found);
    expect(checksumsOfFilesIn(data)).toEqual(before);
  });
});
