// A handler can make several calls under one idempotency key, and each of them runs exactly once.

import { setImmediate } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { expect, test } from "vitest";
import { AccessControl } from "../../src/access/access-control.ts";
import type { Action } from "../../src/access/action.ts";
import { callBatch, callersOf, Hono } from "../../src/http/index.ts";
import { FakeService } from "../support/fake-service.ts";
import { sampleState } from "../support/sample-state.ts";

type Add = (input: string | { name: string; by: number }) => Promise<unknown>;

const { call, read } = callersOf(sampleState);
const timedOut = new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "late" });
const ignore = () => "failed";

/** `post` runs a handler with the same key every time, and `counts` returns `a` and `b`. */
function setUp(allow?: (name: string) => boolean | Promise<boolean>) {
  let handler: (add: Add, addInBatch: Add) => Promise<unknown>;
  const routes = new Hono()
    .post("/", async (c) => {
      const result = await handler(
        (input) => call.counters.add(typeof input === "string" ? { name: input, by: 1 } : input, c),
        (name) => callBatch(c, [{ path: "counters.add", input: { name, by: 1 } }]),
      );
      return c.json({ result });
    })
    .get("/counts", async (c) =>
      c.json({ a: await read.counters.get("a", c), b: await read.counters.get("b", c) }),
    );
  const authorize = allow && {
    identify: () => ({ id: "ann" }),
    allow: ({ type, input }: Action) => type !== "call" || allow(Object(input).name),
  };
  const access = new AccessControl({ access: "open", authorize });
  const service = new FakeService({ access }, { state: sampleState, routes });
  const post = (given: typeof handler, key = "k") => {
    handler = given;
    return service.request("POST", "/", { headers: { "idempotency-key": key } });
  };
  const counts = async () => (await service.request("GET", "/counts")).json;
  /** Makes a call while the node can't take it. */
  const failing = (making: () => Promise<unknown>, failure = timedOut) => {
    service.failure = failure;
    return making()
      .catch(ignore)
      .finally(() => (service.failure = undefined));
  };
  return { post, counts, failing };
}

test.each<[string, (add: Add, addInBatch: Add) => Promise<unknown>]>([
  ["in turn", async (add) => [await add("a"), await add("b"), await add("a")]],
  ["at once", (add) => Promise.all([add("a"), add("b"), add("a")])],
  ["in batches", (add, inBatch) => Promise.all([inBatch("a"), add("b"), inBatch("a")])],
])("calls that are made %s all run, and a retry replays them", async (_name, handler) => {
  const { post, counts } = setUp();
  const first = await post(handler);
  const again = await post(handler);

  expect([first.status, first.headers.get("idempotency-replayed")]).toEqual([200, null]);
  expect([again.text, again.headers.get("idempotency-replayed")]).toEqual([first.text, "true"]);
  expect(await counts()).toEqual({ a: 2, b: 1 });
  await post(handler, "another");
  expect(await counts()).toEqual({ a: 4, b: 2 });
});

test("a retry finishes a series of calls that was interrupted", async () => {
  const { post, counts, failing } = setUp();
  await post(async (add) => [await add("a"), await failing(() => add("b"))]);
  expect(await counts()).toEqual({ a: 1 });

  await post(async (add) => [await add("a"), await add("b")]);
  expect(await counts()).toEqual({ a: 1, b: 1 });
});

test("a call that the handler repeated after a failure doesn't run again in a retry", async () => {
  const { post, counts, failing } = setUp();
  await post((add) => failing(() => add("a")).then(() => add("a")));

  expect(await post((add) => add("a"))).toMatchObject({ json: { result: 1 } });
  expect(await counts()).toEqual({ a: 1 });
});

test("a retry that makes its calls in another order repeats none of them", async () => {
  const { post, counts } = setUp();
  await post((add) => add("a"));

  const swapped = await post((add) => Promise.all([add("b"), add("a")]));
  expect(swapped).toMatchObject({ json: { code: "QUORATE_KEY_REUSED" } });
  const caught = await post((add) => Promise.all([add("b").catch(ignore), add("a")]));
  expect(caught).toMatchObject({ json: { result: ["failed", 1] } });
  expect(await counts()).toEqual({ a: 1 });
});

test("calls wait for a retry if an earlier one has failed, and the retry runs them all", async () => {
  const { post, counts, failing } = setUp();
  await post(async (add) => {
    await failing(() => add("a"));
    return Promise.allSettled([add("b"), add("a")]);
  });
  expect(await counts()).toEqual({});

  await post((add) => Promise.all([add("a"), add("b"), add("a")]));
  expect(await counts()).toEqual({ a: 2, b: 1 });
});

test("a retry runs the calls from the one whose `allow` callback threw", async () => {
  const outages = ["b"];
  const { post, counts } = setUp((name) => {
    if (name === outages[0]) throw new Error(`can't check ${outages.pop()}`);
    return true;
  });
  const handler = (add: Add) => Promise.all([add("a"), add("b"), add("a")]);

  expect(await post(handler)).toMatchObject({ status: 504, json: { outcome: "unknown" } });
  expect(await post(handler)).toMatchObject({ json: { result: [1, 1, 2] } });
  expect(await counts()).toEqual({ a: 2, b: 1 });
});

test("a slow `allow` callback doesn't change the order of the calls", async () => {
  const slow = ["a"];
  const { post } = setUp((name) => name !== slow[0] || setImmediate(slow.pop() !== undefined));
  const handler = (add: Add) => Promise.all([add("a"), add("b")]);

  await post(handler);
  expect(await post(handler)).toMatchObject({ json: { result: [1, 1] } });
});

test("a handler can carry on after a forbidden call", async () => {
  const { post, counts } = setUp((name) => name !== "a");
  const handler = async (add: Add) => [await add("a").catch(ignore), await add("b")];

  await post(handler);
  expect(await post(handler)).toMatchObject({ json: { result: ["failed", 1] } });
  expect(await counts()).toEqual({ b: 1 });
});

test("a call keeps its input if the handler changes it while the call is waiting", async () => {
  const { post, counts } = setUp();
  await post((add) => {
    const input = { name: "b", by: 1 };
    const calls = [add("a"), add(input)];
    input.by = 100;
    return Promise.all(calls);
  });
  expect(await counts()).toEqual({ a: 1, b: 1 });
});

test.each([
  ["QUORATE_TOO_LARGE", { b: 1 }],
  ["QUORATE_BUSY", {}],
  ["QUORATE_ABORTED", {}],
] as const)("if a call has no effect because of %s, the next one leaves %j", async (code, left) => {
  const { post, counts, failing } = setUp();
  const failure = new QuorateError({ code, message: "no", outcome: "none" });
  await post((add) => failing(() => add("a"), failure).then(() => add("b")));
  expect(await counts()).toEqual(left);
});
