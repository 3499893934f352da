// Counts a store's syncs among the system calls of a real process.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "node:v8";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { sqliteLogStorage, sqliteSnapshotStore } from "../src/index.ts";
import { copyOf } from "./copies.ts";
import { command } from "./logs.ts";
import { directoryName, traceScript } from "./system-calls.ts";

/** Counts the syncs between each line that the script prints and the next line. */
async function countSyncs(): Promise<Readonly<Record<string, number>>> {
  const counts: Record<string, number> = {};
  let phase = "load";
  for (const call of await traceScript("commit-script.ts", temporaryDirectory())) {
    if (call.type === "said") phase = call.line;
    counts[phase] = (counts[phase] ?? 0) + (call.type === "sync" ? 1 : 0);
  }
  return counts;
}

describe.runIf(process.platform === "linux")("flushes", () => {
  test("every commit has one, however many writes share it, and a read has none", async () => {
    const { alone, together, ...others } = await countSyncs();
    // The first commit also flushes the header of the empty write-ahead log.
    expect(alone).toBe(20 + 1);
    expect(others).toMatchObject({ "term and vote": 1, compaction: 1, reads: 0 });
    expect(together).toBe(1);
  });

  test("a snapshot's blocks share them", async () => {
    const directory = temporaryDirectory();
    const file = join(temporaryDirectory(), "snapshots");
    const configuration = { voters: ["n1"], learners: [] };
    const position = { clusterId: "c1", index: 1, term: 1, configuration };
    // This fills 40 blocks, and part of another.
    const content = Uint8Array.from({ length: 40 * 65_536 + 7 }, (_, at) => at % 251);
    writeFileSync(file, serialize([{ position, content }]));
    const calls = await traceScript("snapshots-script.ts", directory, file);
    const lineAt = (line: string) =>
      calls.findIndex((call) => call.type === "said" && call.line === line);
    const writing = calls.slice(lineAt("call 1"), lineAt("done 1"));
    const syncs = writing.filter((call) => call.type === "sync").length;
    expect(syncs).toBeGreaterThan(0);
    expect(syncs).toBeLessThan(10);
    // Loading verifies the number and checksum of every block.
    const store = sqliteSnapshotStore({ directory });
    expect(await store.load()).toMatchObject({ sizeBytes: content.length });
    await store.close();
  });

  test("the unsynced writes of a crashed process are synced before the next load reports them", async () => {
    const directory = temporaryDirectory();
    const storage = sqliteLogStorage({ directory, sealAfterMs: 60_000 });
    await storage.load();
    await storage.write({ entries: [command(1, 1)] });
    const left = copyOf(directory);
    await storage.close();
    const calls = await traceScript("load-script.ts", left);
    const loaded = calls.findIndex((call) => call.type === "said");
    const synced = calls
      .slice(0, loaded)
      .flatMap((call) => (call.type === "sync" ? call.name : []));
    expect(synced).toEqual(
      expect.arrayContaining(["raft-log.sqlite-wal", "raft-log.sqlite", directoryName]),
    );
  });

  test("the parent of an existing directory is synced: the process that created it may have ended before", async () => {
    const parent = temporaryDirectory();
    mkdirSync(join(parent, "data"));
    const calls = await traceScript("load-script.ts", parent, "data");
    expect(calls).toContainEqual({ type: "sync", name: directoryName });
  });
});
