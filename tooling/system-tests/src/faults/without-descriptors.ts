// Opens a database, exhausts the process's file descriptors and then frees them one at a time. This
// makes each operation that needs another descriptor hit the limit in turn.

import assert from "node:assert/strict";
import { closeSync, openSync } from "node:fs";
import { devNull } from "node:os";
import { codeOf } from "@quorate/contracts";
import { openDatabase } from "@quorate/sqlite";
import { files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";

const [type, data = ""] = process.argv.slice(2);
const open = () => openDatabase({ data, storage: type === "file" ? files(data) : sqlite(data) });

function takeAllDescriptors(): number[] {
  const taken: number[] = [];
  try {
    for (;;) taken.push(openSync(devNull, "r"));
  } catch {
    return taken;
  }
}

function printCode(error: unknown): void {
  console.log(codeOf(error));
}

const first = await open();
await first.migrate(["create table orders (picture)"]);
await first.close();

// Reopen the database, because SQLite's connections aren't open yet right after a restart.
const db = await open();
await db.node.ready();
const taken = takeAllDescriptors();
let acknowledged = 0;
async function work(): Promise<void> {
  await db.sql`insert into orders values (randomblob(500000))`.then(
    () => (acknowledged += 1),
    printCode,
  );
  await db.sql`select count(*) from orders`.catch(printCode);
  await db.node.takeSnapshot().catch(printCode);
}

await db.sql`delete from orders`.catch(printCode);
// Free descriptors on a timer, because some operations block until one becomes available.
const release = setInterval(() => taken.splice(0, 1).forEach(closeSync), 100);
const remaining = taken.length - 12;
while (taken.length > remaining) await work();
clearInterval(release);
taken.forEach(closeSync);

await db.node.takeSnapshot();
const [row] = await db.sql`select count(*) as count from orders`;
assert.deepEqual({ ...row }, { count: acknowledged });
await db.close();
