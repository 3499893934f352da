// Increments with `min`, `max` and `clamp`, and setting a counter, over HTTP and in batches.

import { beforeEach, describe, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

const LARGEST = Number.MAX_SAFE_INTEGER;
let service: FakeService;

const add = (body: object, headers = {}) =>
  service.request("POST", "/v1/counters/c/increments", { body, headers });
const set = (body: object) => service.request("PUT", "/v1/counters/c", { body });
const get = (name = "c") => service.request("GET", `/v1/counters/${name}`);
const batch = (body: object) => service.request("POST", "/v1/batch", { body });

beforeEach(() => {
  service = new FakeService();
});

test.each([
  [95, { by: 5, max: 100 }, 100],
  [5, { by: -5, min: 0 }, 0],
  [120, { by: -5, min: 0, max: 100 }, 115],
  [-20, { by: 5, min: 0, max: 100 }, -15],
  [120, { by: 0, min: 0, max: 100 }, 120],
  [-1, { by: 1, min: 0, max: 0 }, 0],
])("at %i, %j gives %i", async (before, body, value) => {
  await set({ value: before });
  expect(await add(body)).toMatchObject({ status: 200, json: { value, added: body.by } });
});

test.each([
  [96, { by: 5, max: 100 }, { max: 100 }],
  [120, { max: 100 }, { max: 100 }],
  [4, { by: -5, min: 0, max: 100, clamp: false }, { min: 0 }],
  [LARGEST, { by: LARGEST, max: LARGEST }, { max: LARGEST }],
])("at %i, %j is refused", async (value, body, bound) => {
  await set({ value });

  const reply = await add(body);

  const problem = { code: "QUORATE_PRECONDITION", value, ...bound, outcome: "none" };
  expect(reply).toMatchObject({ status: 412, json: problem });
  expect(reply.json["detail"]).toContain(`unchanged at ${value}`);
  expect(reply.headers.has("retry-after")).toBe(false);
  expect((await get()).json).toMatchObject({ value });
});

test.each([
  [97, { by: 5, max: 100 }, 3],
  [100, { by: 5, max: 100 }, 0],
  [120, { by: 5, max: 100 }, 0],
  [3, { by: -LARGEST, min: 0 }, -3],
  [-LARGEST, { by: LARGEST, max: LARGEST }, LARGEST],
])("at %i, %j with `clamp` adds %i", async (before, body, added) => {
  await set({ value: before });
  const reply = await add({ ...body, clamp: true });
  expect(reply).toMatchObject({ status: 200, json: { value: before + added, added } });
});

test.each([
  [{ by: 5, max: 4 }, 412],
  [{ by: -1, min: 0 }, 412],
  [{ max: 0, clamp: true }, 200],
])("%j doesn't create the counter", async (body, status) => {
  const reply = await add({ ...body, ttlMs: 60_000 });
  expect(reply).toMatchObject({ status, json: { value: 0 } });
  expect(reply.json).not.toHaveProperty("remainingMs");
  expect(await get()).toMatchObject({ status: 404 });
});

test.each([
  [{ max: 1.5 }, "max"],
  [{ min: "0" }, "min"],
  [{ max: null }, "max"],
  [{ max: 1e300 }, "max"],
  [{ min: 2, max: 1 }, "min"],
  [{ max: 1, clamp: "yes" }, "clamp"],
])("%j is invalid", async (body, field) => {
  const reply = await add(body);
  expect(reply).toMatchObject({ status: 400, json: { detail: expect.stringContaining(field) } });
});

test("a retry doesn't take a second grant", async () => {
  const key = { "idempotency-key": "k" };
  await add({ by: 2, max: 3, clamp: true }, key);
  expect((await add({ clamp: true, max: 3, by: 2 }, key)).json).toMatchObject({ added: 2 });
  expect(await add({ by: 2, max: 4, clamp: true }, key)).toMatchObject({ status: 422 });
});

describe("setting a counter", () => {
  test("creates or replaces it", async () => {
    expect(await set({ value: 3 })).toMatchObject({ status: 201, json: { name: "c", value: 3 } });
    expect(await set({ value: -7 })).toMatchObject({ status: 200, json: { value: -7 } });
    expect((await add({})).json).toMatchObject({ value: -6 });
  });

  test("replaces its TTL", async () => {
    expect((await set({ value: 3, ttlMs: 5000 })).json).toMatchObject({ remainingMs: 5000 });
    expect((await get()).json).toHaveProperty("remainingMs");
    await set({ value: 3 });
    expect((await get()).json).not.toHaveProperty("remainingMs");
  });

  test.each([{}, { value: 1.5 }, { value: "3" }, { value: 1e300 }, { value: 1, by: 1 }])(
    "to %j is invalid",
    async (body) => {
      expect(await set(body)).toMatchObject({ status: 400 });
    },
  );
});

describe("a batch", () => {
  const minute = { type: "increment", name: "minute", max: 5, ttlMs: 60_000 };
  const month = { type: "increment", name: "month", max: 1 };

  test("enforces several caps together if it's atomic", async () => {
    await batch({ atomic: true, writes: [minute, month] });

    const reply = await batch({ atomic: true, writes: [minute, month] });

    expect(reply).toMatchObject({ status: 412, json: { step: 1, value: 1, max: 1 } });
    expect((await get("minute")).json).toMatchObject({ value: 1 });
  });

  test("has a result for each counter write", async () => {
    const { json } = await batch({
      writes: [
        { type: "set-counter", name: "month", value: 1 },
        month,
        { ...minute, by: 9, clamp: true },
        { type: "increment", name: "minute" },
      ],
    });
    expect(json["results"]).toMatchObject([
      { status: 201 },
      { status: 412, code: "QUORATE_PRECONDITION", value: 1 },
      { status: 200, value: 5, added: 5, remainingMs: 60_000 },
      { status: 200, value: 6, added: 1, remainingMs: expect.any(Number) },
    ]);
  });
});
