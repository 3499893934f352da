// A program that reads calls from a file and makes them on a log. It prints a line before and after
// each call.

import { readFileSync, writeSync } from "node:fs";
import { deserialize } from "node:v8";
import { callStorage, type StorageCall } from "@quorate/conformance";
import { sqliteLogStorage } from "@quorate/storage-sqlite";

const [directory = "", file = ""] = process.argv.slice(2);
const say = (line: string): void => void writeSync(1, `${line}\n`);
const storage = sqliteLogStorage({ directory });
await storage.load();
say("done 0");
// The cast holds because the test that starts this program wrote the file.
for (const [position, call] of (
  deserialize(readFileSync(file)) as readonly StorageCall[]
).entries()) {
  say(`call ${position + 1}`);
  await callStorage(storage, call);
  say(`done ${position + 1}`);
}
await storage.close();
