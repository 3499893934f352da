// Rejecting a large input must not cost time for every wrong item in it.

import * as v from "valibot";
import { expect, test, vi } from "vitest";
import * as z from "zod";
import { checked, type Data, defineState, type StandardSchema } from "../src/index.ts";
import { Member, ok } from "./member.ts";

function call(schema: StandardSchema, input: Data) {
  const commands = { run: checked(schema, (_tables, output) => JSON.stringify(output)) };
  return new Member({ own: defineState({ tables: {}, commands }) }).call("own.run", input);
}

const list = Array.from({ length: 10_000 }, () => 1);
const record = Object.fromEntries(list.map((value, at) => [`k${at}`, value]));
const grid = list.slice(0, 99).map(() => list.slice(0, 99));
type Reject = () => boolean;
const item = (reject: Reject) => v.custom(reject);

test.each<[string, (reject: Reject) => StandardSchema, Data]>([
  ["an array", (reject) => v.array(item(reject)), list],
  ["a record's values", (reject) => v.record(v.string(), item(reject)), record],
  ["a record's keys", (reject) => v.record(v.pipe(v.string(), v.check(reject)), v.any()), record],
  ["unknown fields", (reject) => v.objectWithRest({}, item(reject)), record],
  ["short nested arrays", (reject) => v.array(v.array(item(reject))), grid],
  ["a field", (reject) => v.object({ list: v.array(item(reject)) }), { list }],
  ["a union", (reject) => v.union([v.string(), v.array(item(reject))]), list],
  ["bytes", (reject) => v.record(v.string(), item(reject)), Uint8Array.from(list)],
  ["a Zod array", (reject) => z.array(z.custom(reject)), list],
])("validation stops after the first few problems in %s", (_name, schemaWith, input) => {
  const reject = vi.fn<Reject>(() => false);
  expect(call(schemaWith(reject), input)).toMatchObject({ code: "QUORATE_INPUT_INVALID" });
  expect(reject.mock.calls.length).toBeLessThan(100);
});

test.each<[string, StandardSchema]>([
  ["Valibot", v.array(v.union([v.null(), v.pipe(v.number(), v.transform(String))]))],
  ["Zod", z.array(z.union([z.null(), z.number().transform(String)]))],
])("%s still checks and converts every item of a large input", (_name, schema) => {
  expect(call(schema, list)).toEqual(ok(JSON.stringify(list.map(String))));
  expect(call(schema, [...list, true])).toMatchObject({ details: { issues: [{ path: "10000" }] } });
});
