// An ordinary better-sqlite3 application that doesn't use any Quorate APIs. The test calls its
// methods over IPC.

import { createRequire } from "node:module";
import { reportEvent, serveParent } from "../members/parent.ts";

export type Methods = typeof methods;

// The workspace only installs the real better-sqlite3 for our driver package, so resolve it from
// there.
const requireThere = createRequire(import.meta.resolve("@quorate/better-sqlite3"));
const Database = requireThere("better-sqlite3");

const { file } = JSON.parse(process.argv[2] ?? "");
const db = new Database(file);
db.exec("create table if not exists numbers (value)");

const methods = {
  insert: (value: number): unknown => db.prepare("insert into numbers values (?)").run(value),
  all: (): number[] => db.prepare("select value from numbers order by rowid").pluck().all(),
};
serveParent(methods);
reportEvent("opened");
