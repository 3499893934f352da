// Opens the stores of library nodes that an earlier release wrote: a log that reuses its segments,
// SQLite storage, and stores that were marked as unsafe to use.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { memoryNetwork } from "@quorate/memory";
import { type NodeStores, RaftNode } from "@quorate/raft";
import { type FileLogEvent, files, inspectFileLog } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { describe, expect, onTestFinished, test } from "vitest";
import { Headlines, Journal } from "./programs.ts";
import { copySample, logger, recordedWith } from "./samples.ts";

async function open(storage: NodeStores, stateMachine: Journal, id = "a") {
  const transport = memoryNetwork().transport(id);
  const options = { id, cluster: "journal", members: { [id]: {} }, logger };
  const node = await RaftNode.start({ ...options, storage, transport, stateMachine });
  onTestFinished(() => node.close());
  await node.ready();
  return node;
}

describe("a log with a reused segment", () => {
  const REUSED = "segment-0000000004.log";
  const PLACEHOLDER = "segment-0000000005.log";
  const SPENT = "segment-0000000001.log.tmp";
  const STORED_COMMANDS = 37;
  const numbers = (count: number) => Array.from({ length: count }, (_, at) => String(at + 1));

  test("ends in old data, which isn't taken for a torn write or corruption", async () => {
    const directory = copySample("format-3", "reused-segment");
    const { report } = await inspectFileLog(directory);
    expect(report).toMatchObject({ last: { index: STORED_COMMANDS + 1 }, torn: undefined });

    const bytes = readFileSync(join(directory, REUSED));
    const segment = report.segments.find(({ file }) => file.endsWith(REUSED));
    expect.assert(segment);
    expect(bytes.toString("latin1", 52, 56)).toBe("USED");
    expect(bytes.includes("20\n...", segment.usedBytes)).toBe(true);
    expect(statSync(join(directory, PLACEHOLDER)).size).toBe(8192);
    expect(readdirSync(directory)).toContain(SPENT);
  });

  test("has every command, and keeps new ones that fill the segment", async () => {
    const directory = copySample("format-3", "reused-segment");
    const events: FileLogEvent[] = [];
    const onEvent = (event: FileLogEvent) => void events.push(event);
    const storage = () => files(directory, { segmentBytes: 2 ** 20, onEvent });
    const node = await open(storage(), new Headlines());
    expect((await node.query(undefined)).result).toEqual(numbers(STORED_COMMANDS));
    expect(readdirSync(directory)).not.toContain(SPENT);

    const all = numbers(STORED_COMMANDS + 5);
    for (const number of all.slice(STORED_COMMANDS)) {
      await node.propose(Buffer.from(`${number}\n`.padEnd(100_000, ".")));
    }
    await node.close();
    const reopened = await open(storage(), new Headlines());
    expect((await reopened.query(undefined)).result).toEqual(all);
    expect(events).toEqual([]);
  });
});

test("SQLite storage keeps its identity and commands, and accepts another", async () => {
  const data = join(copySample("format-3", "sqlite-storage"), "data");
  const { term, ...identity } = recordedWith("format-3", "sqlite-storage") as { term: number };
  const node = await open(sqlite(data), new Journal());
  expect(node.currentStatus()).toMatchObject({ ...identity, term: term + 1 });
  await node.propose(Buffer.from("today"));
  await node.close();
  const reopened = await open(sqlite(data), new Journal());
  expect((await reopened.query(undefined)).result).toEqual(["snapshot", "tail", "today"]);
});

test.each([
  { name: "lost-entries", id: "b", code: "QUORATE_LOG_CORRUPT", details: { lastIndex: 2 } },
  {
    name: "lost-writes",
    id: "a",
    code: "QUORATE_WRITES_LOST",
    details: { leaderId: "b", commitIndex: 4 },
  },
  {
    name: "clone",
    id: "e0e8502d55c4d9b0",
    code: "QUORATE_DUPLICATE_ID",
    details: { originalAt: "10.0.0.1:7100" },
  },
])("the $name store still refuses to start with $code", async ({ name, id, code, details }) => {
  const storage = files(join(copySample("format-3", "stopped"), name));
  await expect(open(storage, new Journal(), id)).rejects.toMatchObject({ code, details });
});
