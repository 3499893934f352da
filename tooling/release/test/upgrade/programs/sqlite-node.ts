// One node of a SQLite application, in which a counter is the number of rows with its name.
// Usage: sqlite-node.ts PORT OPTIONS_AS_JSON

import { once } from "node:events";
import { openDatabase } from "@quorate/sqlite";
import { serveCounters } from "./serve-counters.ts";

const [port, options = ""] = process.argv.slice(2);
const stopped = once(process, "SIGTERM");
const log = (level: string) => (fields: object, text: string) =>
  console.log(JSON.stringify({ level, text, ...fields }));
const logger = { debug() {}, info: log("info"), warn: log("warn"), error: log("error") };
const db = await openDatabase({ ...JSON.parse(options), logger, timeoutMs: 180_000 });
await db.ready();
await db.migrate([
  "create table visits (id integer primary key, name text not null, padding blob)",
  "create index visits_by_name on visits (name)",
]);

const server = await serveCounters(Number(port), {
  async add(name) {
    const [row] = await db.sql<{ value: number }>`
      insert into visits (name, padding) values (${name}, randomblob(300))
      returning (select count(*) from visits where name = ${name}) as value`;
    return row?.value;
  },
  async get(name) {
    const [row] = await db.sql<{ value: number }>`
      select count(*) as value from visits where name = ${name}`;
    return row?.value;
  },
});

await stopped;
server.close();
await db.close();
