// A program that reads snapshots from a file and stores them. It prints a line before and after
// each snapshot.

import { readFileSync, writeSync } from "node:fs";
import { deserialize } from "node:v8";
import type { SnapshotToWrite } from "@quorate/conformance";
import { sqliteSnapshotStore } from "@quorate/storage-sqlite";

const [directory = "", file = ""] = process.argv.slice(2);
const say = (line: string): void => void writeSync(1, `${line}\n`);
const store = sqliteSnapshotStore({ directory });
await store.load();
say("done 0");
// The cast holds because the test that starts this program wrote the file.
for (const [at, { position, content }] of (
  deserialize(readFileSync(file)) as readonly SnapshotToWrite[]
).entries()) {
  say(`call ${at + 1}`);
  const writer = await store.create(position);
  await writer.write(content);
  await writer.commit();
  say(`done ${at + 1}`);
}
await store.close();
