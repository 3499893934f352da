// A trigger runs on the leader, so it may call only the functions that every node has.

import { expect, test } from "vitest";
import { FunctionProxies } from "../src/node-thread/function-proxies.ts";

function check(body: string): void {
  const functions = new FunctionProxies((connection) => connection.function("Shared", () => 1));
  functions.add("slug", { kind: "scalar", isDirectOnly: false });
  functions.checkTrigger(`/* new */ CREATE TRIGGER slug after update of slug on main.slug ${body}`);
}

test.for([
  ["slug", "begin update t set a = lower(SLUG /* of */ (new.a)); end"],
  ["slug", "for each row when slug(new.a) begin select 1; end;"],
  ["slug", 'begin select 1; select"Slug"(); end'],
  ["slug", "begin insert into t values ([slug](1)); end"],
  ["slug", "begin select `slug`(*) over () from t; end"],
  ["slug", "begin select 1 from json_each(slug(1)); end"],
  ["regexp", "when new.a not regexp 'x' begin select 1; end"],
  ["regexp", "when new.a regexp ('x') begin select 1; end"],
  ["added_later", "begin select added_later(1); end"],
] as const)("the call of %s is rejected in: %s", ([name, body]) => {
  expect(() => check(body)).toThrow(`can't call ${name}()`);
});

test.for([
  "select shared(), coalesce(1, 2), iif(1, 2, 3), datetime('now'), json_object(), bm25(f) from f",
  "insert into slug (slug, regexp) values (new.slug, 'slug(1)') on conflict (slug) do nothing",
  "select regexp, cast(1 as slug(10)) from slug('tea'), json_each(1) join t using (a)",
  "select * from (with slug(a) as materialized (select 1) select a from slug)",
  "select raise(abort, 'no') where not (1 in (1)) and exists (select -(1) like ('a'))",
  "select count(*) filter (where (1)) over () from t order by (a) limit (1) offset (1)",
])("a trigger may %s", (statement) => {
  expect(() => check(`begin ${statement}; end`)).not.toThrow();
  expect(() => check(`begin ${statement}; select slug(1); end`)).toThrow("can't call slug()");
});
