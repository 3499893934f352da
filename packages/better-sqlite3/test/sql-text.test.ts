// The decisions that the driver makes from the text of a statement.

import { splitScript } from "@quorate/sqlite/internal";
import { expect, test } from "vitest";
import { mayCommit, withImmediateBegin } from "../src/sql-text.ts";

test.for([
  { sql: "select 1", alone: false, inside: false },
  { sql: "pragma user_version", alone: false, inside: false },
  { sql: "rollback", alone: false, inside: false },
  { sql: "begin immediate; delete from t", alone: false, inside: false },
  { sql: "delete from t", alone: true, inside: false },
  { sql: "with x as (select 1) delete from t", alone: true, inside: false },
  { sql: "pragma user_version = 1", alone: true, inside: false },
  { sql: "rollback to s; delete from t", alone: true, inside: false },
  { sql: "rollback; delete from t", alone: true, inside: true },
  { sql: "/* done */ COMMIT", alone: true, inside: true },
  { sql: "end", alone: true, inside: true },
  { sql: "release s", alone: true, inside: true },
])("$sql may commit alone: $alone, and in a transaction: $inside", ({ sql, alone, inside }) => {
  expect(mayCommit(splitScript(sql), false)).toBe(alone);
  expect(mayCommit(splitScript(sql), true)).toBe(inside);
});

test.for(["begin", "BEGIN;", " /* deferred */ Begin Transaction"])(
  "%j becomes immediate",
  (sql) => {
    expect(withImmediateBegin(sql)).toBe("begin immediate;");
  },
);

test.for(["BEGIN DEFERRED", "begin exclusive", "savepoint s", "select 'begin'"])(
  "%j is not made immediate",
  (sql) => {
    expect(withImmediateBegin(sql)).toBe(sql);
  },
);
