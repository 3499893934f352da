// Corruption of durable data is never mistaken for a torn write, and never returned as data.

import { fullCodeOf } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeAll, describe, expect, test } from "vitest";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { logCorrupt } from "@quorate/contracts/adapter-kit";
import { LogEngine } from "../src/log/log-engine.ts";
import { packEntries, unpackEntries } from "../src/log/log-protocol.ts";
import { sqliteLogStorage } from "../src/index.ts";
import { translateError } from "../src/database/sqlite-errors.ts";
import { findWalCorruption } from "../src/database/file-checks.ts";
import { copyOf, copyWith, flipped } from "./copies.ts";
import { codeOfRejection, command, findIn } from "./logs.ts";

const identity = {
  clusterName: "c",
  nodeId: "n1",
  incarnation: "i",
};

/** A closed log, and one whose process died with five commits in its write-ahead log. */
const closedLog = temporaryDirectory();
const crashedLog = temporaryDirectory();

beforeAll(async () => {
  const storage = sqliteLogStorage({ directory: closedLog, sealAfterMs: 60_000 });
  await storage.load();
  await storage.initialise(identity);
  await storage.write({
    hardState: { term: 2, votedFor: "n1" },
    entries: [command(1, 1, 3000), command(2, 1)],
  });
  await storage.compact({ index: 1, term: 1 });
  for (let index = 3; index <= 5; index += 1) {
    await storage.write({ entries: [command(index, 2, 100)] });
  }
  cpSync(closedLog, crashedLog, { recursive: true });
  await storage.close();
});

/** Returns the contents of a log as one line, or the code with which it is rejected. */
function look(directory: string): string {
  let engine: LogEngine | undefined;
  try {
    engine = new LogEngine({ directory });
    const { hasLeftovers: _, ...found } = engine.load();
    const { base, lastIndex } = found.log;
    const read = {
      type: "read",
      firstIndex: base.index + 1,
      lastIndex,
      maxBytes: 1_000_000,
    } as const;
    const entries = lastIndex > base.index ? engine.run([read]).reads.map(unpackEntries) : [];
    return JSON.stringify({ found, entries });
  } catch (error) {
    const file = join(directory, "raft-log.sqlite");
    const corrupted = (found: string) => logCorrupt({ file, expected: "a valid database", found });
    return fullCodeOf(translateError(error, { action: "open", file, corrupted }));
  } finally {
    engine?.close();
  }
}

/** Flips every nth bit of a file, one at a time, and counts the results of loading each copy. */
function flipBits(directory: string, name: string, step: number): ReadonlyMap<string, number> {
  const results = new Map<string, number>();
  const bits = readFileSync(join(directory, name)).length * 8;
  for (let bit = 0; bit < bits; bit += step) {
    const result = look(copyWith(directory, name, (bytes) => flipped(bytes, bit)));
    results.set(result, (results.get(result) ?? 0) + 1);
  }
  return results;
}

describe("a flipped bit", () => {
  test("of a closed log is rejected or harmless", () => {
    const results = flipBits(closedLog, "raft-log.sqlite", 331);
    const allowed = new Set([
      look(copyOf(closedLog)),
      "QUORATE_LOG_CORRUPT",
      "QUORATE_VERSION_MISMATCH/files",
    ]);
    expect([...results.keys()].filter((result) => !allowed.has(result))).toEqual([]);
    expect(results.get("QUORATE_LOG_CORRUPT")).toBeGreaterThan(20);
  });

  test("of the first hundred bytes, which are SQLite's header, is rejected or harmless", () => {
    const whole = look(copyOf(closedLog));
    for (let bit = 0; bit < 800; bit += 3) {
      const result = look(copyWith(closedLog, "raft-log.sqlite", (bytes) => flipped(bytes, bit)));
      expect(
        [whole, "QUORATE_LOG_CORRUPT", "QUORATE_VERSION_MISMATCH/files"],
        `bit ${bit}`,
      ).toContain(result);
    }
  });

  test("of the write-ahead log is rejected before its last two commits, and never changes an older one", () => {
    const name = "raft-log.sqlite-wal";
    const bytes = readFileSync(join(crashedLog, name));
    const frameBytes = 24 + 4096;
    const frames = (bytes.length - 32) / frameBytes;
    // A commit of this log has at least two frames. Corruption before the last two commits is
    // provable.
    const certain = 32 + (frames - 5) * frameBytes;
    expect(certain).toBeGreaterThan(3 * frameBytes);
    for (let bit = 0; bit < certain * 8; bit += 331) {
      const result = look(copyWith(crashedLog, name, (whole) => flipped(whole, bit)));
      expect(result, `bit ${bit}`).toBe("QUORATE_LOG_CORRUPT");
    }
  });
});

describe("rows", () => {
  const changes = [
    { what: "a changed term", sql: "UPDATE entries SET term = 3 WHERE entry_index = 5" },
    { what: "a term beyond 2^53", sql: "UPDATE entries SET term = 1 << 60 WHERE entry_index = 5" },
    { what: "a changed kind", sql: "UPDATE entries SET kind = 'empty' WHERE entry_index = 3" },
    {
      what: "a changed byte",
      sql: "UPDATE entries SET data = zeroblob(100) WHERE entry_index = 4",
    },
    { what: "a missing last row", sql: "DELETE FROM entries WHERE entry_index = 5" },
    { what: "a missing row", sql: "DELETE FROM entries WHERE entry_index = 3" },
    { what: "no rows at all", sql: "DELETE FROM entries" },
    {
      what: "a row too many",
      sql: `INSERT INTO entries
        SELECT 6, term, kind, checksum, data FROM entries WHERE entry_index = 5`,
    },
    {
      what: "two rows that changed places",
      sql: `UPDATE entries SET entry_index = 9 - entry_index + 900 WHERE entry_index IN (4, 5);
        UPDATE entries SET entry_index = entry_index - 900 WHERE entry_index > 900`,
    },
    {
      what: "another vote",
      sql: "UPDATE state SET content = replace(content, '\"n1\"', '\"n2\"')",
    },
    { what: "no state", sql: "DELETE FROM state" },
    { what: "another table", sql: "CREATE TABLE more (x)" },
    { what: "no application id", sql: "PRAGMA application_id = 0" },
  ];
  test.each(changes)("are rejected with $what", ({ sql }) => {
    const copy = copyOf(closedLog);
    const database = new DatabaseSync(join(copy, "raft-log.sqlite"));
    database.exec(sql);
    database.close();
    expect(look(copy)).toBe("QUORATE_LOG_CORRUPT");
    // The first load must not have hidden the corruption.
    expect(look(copy)).toBe("QUORATE_LOG_CORRUPT");
  });

  test("of another log in the same place are rejected", async () => {
    const other = temporaryDirectory();
    const storage = sqliteLogStorage({ directory: other });
    await storage.load();
    await storage.write({ entries: [command(1, 1, 3000), command(2, 1)] });
    await storage.close();
    const copy = copyOf(closedLog);
    const database = new DatabaseSync(join(copy, "raft-log.sqlite"));
    database.exec(`ATTACH '${join(other, "raft-log.sqlite")}' AS other`);
    database.exec(
      `UPDATE entries SET checksum = (SELECT checksum FROM other.entries WHERE entry_index = 2)
        WHERE entry_index = 2`,
    );
    database.close();
    expect(look(copy)).toBe("QUORATE_LOG_CORRUPT");
  });

  test("that are corrupted while the log is open are not read as data, and end the store", async () => {
    const copy = copyOf(closedLog);
    const database = new DatabaseSync(join(copy, "raft-log.sqlite"));
    database.exec("UPDATE entries SET data = zeroblob(100) WHERE entry_index = 4");
    database.close();
    const engine = new LogEngine({ directory: copy });
    const read = { type: "read", firstIndex: 3, lastIndex: 5, maxBytes: 1_000_000 } as const;
    expect(() => engine.run([read])).toThrowError(/entry 2|a valid entry 4/);
    engine.close();
  });
});

describe("a healthy log is not called corrupted", () => {
  const context = {
    action: "open",
    file: "raft-log.sqlite",
    corrupted: () => logCorrupt({ file: "", expected: "", found: "" }),
  };

  test.each([
    [
      "a rejection of Node's permission model",
      Object.assign(new Error("denied"), { code: "ERR_ACCESS_DENIED" }),
      "ERR_ACCESS_DENIED",
    ],
    ["an error of the program", new TypeError("x is not a function"), "x is not a function"],
    ["a lack of memory", sqliteError(7), "error 7"],
    ["an interrupted statement", sqliteError(9), "error 9"],
    ["a read-only connection", sqliteError(8), "EACCES"],
  ])("for %s", (_, error, reason) => {
    const details = translateError(error, context);
    expect(details).toMatchObject({
      code: "QUORATE_STORAGE_FAILED",
      message: expect.stringContaining(reason),
      cause: error,
    });
  });

  test.each([11, 26])("unless SQLite reports corruption with the result code %i", (errcode) => {
    expect(translateError(sqliteError(errcode), context).code).toBe("QUORATE_LOG_CORRUPT");
  });

  test("when the process may not flush files", async () => {
    const directory = copyOf(closedLog);
    const entryPoint = JSON.stringify(join(import.meta.dirname, "../src/index.ts"));
    const program = `import { sqliteLogStorage } from ${entryPoint};
      await sqliteLogStorage({ directory: ${JSON.stringify(directory)} })
        .load()
        .catch(({ code, hint }) => console.log(code, hint));`;
    const flags = ["--permission", "--allow-fs-read=*", "--allow-fs-write=*", "--allow-worker"];
    const { stdout } = spawnSync(
      process.execPath,
      [...flags, "--conditions=quorate-source", "--eval", program],
      {
        encoding: "utf8",
      },
    );
    expect(stdout).toMatch(/^QUORATE_STORAGE_FAILED .*permission model/);
  });
});

function sqliteError(errcode: number): Error {
  return Object.assign(new Error(`error ${errcode}`), { code: "ERR_SQLITE_ERROR", errcode });
}

describe("the write-ahead log of a crashed process", () => {
  test("is recovered completely", async () => {
    expect(findWalCorruption(join(crashedLog, "raft-log.sqlite-wal"))).toBeUndefined();
    expect(
      (await findIn(sqliteLogStorage({ directory: copyOf(crashedLog) }))).entries,
    ).toHaveLength(4);
  });

  test("is dropped from its torn end on", () => {
    const bytes = readFileSync(join(crashedLog, "raft-log.sqlite-wal"));
    const results = new Set<string>();
    for (let cut = bytes.length; cut > bytes.length - 2 * 4120; cut -= 257) {
      const found = look(
        copyWith(crashedLog, "raft-log.sqlite-wal", (whole) => whole.subarray(0, cut)),
      );
      results.add(/"lastIndex":(\d+)/.exec(found)?.[1] ?? found);
    }
    expect(results).toEqual(new Set(["5", "4"]));
  });

  test("is rejected, and stays as it is, if its header or its database is gone", async () => {
    const name = "raft-log.sqlite-wal";
    const headless = copyWith(crashedLog, name, (bytes) => bytes.fill(0, 0, 32));
    const bytes = readFileSync(join(headless, name));
    const error = await rejectionOf(sqliteLogStorage({ directory: headless }).load());
    expect(error).toMatchObject({
      code: "QUORATE_LOG_CORRUPT",
      message: expect.stringContaining("raft-log.sqlite-wal"),
    });
    expect(readFileSync(join(headless, name))).toEqual(bytes);
    const orphaned = copyWith(crashedLog, "raft-log.sqlite", () => new Uint8Array(0));
    expect(await codeOfRejection(sqliteLogStorage({ directory: orphaned }).load())).toBe(
      "QUORATE_LOG_CORRUPT",
    );
  });
});

test("a quiet log is sealed by itself: everything is in the database, and its write-ahead log is empty", async () => {
  const directory = temporaryDirectory();
  const storage = sqliteLogStorage({ directory, sealAfterMs: 1 });
  await storage.load();
  await storage.write({ entries: [command(1, 1)] });
  const wal = join(directory, "raft-log.sqlite-wal");
  await expect.poll(() => readFileSync(wal).length).toBe(0);
  await storage.write({ entries: [command(2, 1)] });
  await storage.close();
});

test("entries keep their bytes on the way to the worker, views of one larger buffer included", () => {
  const larger = Uint8Array.from({ length: 100 }, (_, at) => at);
  const entries = [10, 40].map((start, offset) => ({
    ...command(1 + offset, 1),
    data: larger.subarray(start, start + 20),
  }));
  const packed = packEntries(entries);
  expect(packed.bytes.buffer.byteLength).toBe(40);
  expect(unpackEntries(packed)).toEqual(entries);
});
