// Counts a store's syncs among the system calls of a real process.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { sqliteLogStorage } from "../src/index.ts";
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
