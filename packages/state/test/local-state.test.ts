// A state in one process, called like one of a cluster.
import { expect, test } from "vitest";
import { localState, refusalOf } from "../src/index.ts";
import { service } from "./service-state.ts";

test("a local state answers commands and queries, and rejects with refusals", async () => {
  const { call, read } = localState(service);
  expect(await call.counters.add({ name: "hits", by: 2 ** 53 - 1 })).toBe(2 ** 53 - 1);
  expect(await read.counters.get("hits")).toBe(2 ** 53 - 1);
  const error: unknown = await call.counters
    .add({ name: "hits", by: 1 })
    .catch((reason: unknown) => reason);
  expect(refusalOf<typeof service>(error)).toEqual({
    code: "QUORATE_COUNTER_RANGE",
    facts: { value: 2 ** 53 - 1 },
  });
});

test("a local state has the time that it is given", async () => {
  const { call, machine } = localState(service, { now: () => 5000 });
  await call.counters.add({ name: "hits", by: 1 });
  expect(machine.due(5099)).toBeUndefined();
});
