// The text by which a warning names a statement.

import { expect, test } from "vitest";
import { withoutValues } from "../src/sql/without-values.ts";

test.each([
  ["select 'it''s', x'ab', 1.5, .5, 0xff, 1_000", "select ?, ?, ?, ?, ?, ?"],
  ["select max(t1.a2), ?1, :b2 from t1", "select max(t1.a2), ?1, :b2 from t1"],
  ["select -- don't\n /* ann's */ 'secret'", "select ?"],
  [`select "it's", [it's], '--secret'`, `select "it's", [it's], ?`],
  [`select '${"secret".repeat(500)}'`, "select ?…"],
])("the name of statement %# has no literal and no comment", (sql, name) => {
  expect(withoutValues(sql)).toBe(name);
});
