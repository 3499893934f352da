// A program for better-sqlite3 that uses nothing of Quorate. The test calls its methods.

import { createRequire } from "node:module";
import { reportEvent, serveParent } from "../members/parent.ts";

export type Methods = typeof methods;

// The workspace installs the original driver only for that package.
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
