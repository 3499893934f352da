// `POST /v1/batch`: many writes in one request.

import { expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

const hit = { type: "increment", name: "hits" };

function send(service: FakeService, writes: unknown, headers: Record<string, string> = {}) {
  return service.request("POST", "/v1/batch", { body: { writes }, headers });
}

test("the writes run in order in one proposal, and a rejected one does not undo others", async () => {
  const service = new FakeService();
  const reply = await send(service, [
    hit,
    { ...hit, by: -5 },
    { type: "put", key: "k", value: "a", ifAbsent: true },
    { type: "put", key: "k", value: "b", ifAbsent: true },
    { type: "compare-and-set", key: "k", expected: "a", value: "c" },
    { type: "compare-and-set", key: "k", expected: "a", value: "d" },
    { type: "put", key: "k", value: "e", ifMatch: 4 },
    { type: "delete", key: "k", ifMatch: 4 },
    { type: "delete", key: "k" },
    { type: "delete", key: "k" },
    { ...hit, by: -Number.MAX_SAFE_INTEGER },
    { type: "delete-counter", name: "hits" },
  ]);
  const unexpected = { status: 412, code: "QUORATE_PRECONDITION", detail: expect.any(String) };
  expect(reply).toMatchObject({ status: 200, json: { index: 2, term: 2 } });
  expect(reply.json["results"]).toMatchObject([
    { status: 200, value: 1, added: 1 },
    { status: 200, value: -4 },
    { status: 201, revision: 3 },
    { ...unexpected, revision: 3 },
    { status: 200, revision: 4 },
    { ...unexpected, revision: 4, value: "c" },
    { status: 200, revision: 5 },
    { ...unexpected, revision: 5 },
    { status: 204 },
    { status: 404, code: "QUORATE_NOT_FOUND" },
    { status: 422, code: "QUORATE_COUNTER_RANGE" },
    { status: 204 },
  ]);
  expect(service.proposals).toBe(1);
});

test("a batch takes effect once for each idempotency key", async () => {
  const service = new FakeService();
  const key = { "idempotency-key": "k" };
  const first = await send(service, [hit, hit], key);
  const second = await send(service, [hit, hit], key);
  expect(second.json).toEqual(first.json);
  expect(second.headers.get("idempotency-replayed")).toBe("true");
  expect((await send(service, [hit], key)).json).toMatchObject({ code: "QUORATE_KEY_REUSED" });
  expect((await service.request("GET", "/v1/counters/hits")).json).toMatchObject({ value: 2 });
});

test("a batch may have 1,000 writes", async () => {
  const writes = Array.from({ length: 1000 }, () => hit);
  expect((await send(new FakeService(), writes)).json["results"]).toHaveLength(1000);
});

test("a write beyond a limit of the state is rejected alone", async () => {
  const service = new FakeService({ stateLimits: { maxStateBytes: 100_000 } });
  const reply = await send(service, [{ type: "put", key: "k", value: "x".repeat(200_000) }, hit]);
  expect(reply.json["results"]).toMatchObject([{ status: 507 }, { status: 200 }]);
});

test.each<[writes: unknown, detail: string]>([
  [undefined, '"writes" field is missing'],
  [[], '"writes" field must be an array of 1 to 1000 writes'],
  [Array.from({ length: 1001 }, () => hit), '"writes" field must be an array of 1 to 1000 writes'],
  [[hit, null], '"writes[1]" field must be an object whose type is one of'],
  [[hit, { type: "read" }], '"writes[1].type" field must be an object whose type is one of'],
  [[hit, { type: "increment" }], "batch step 1: counters.add: name: required field is missing"],
  [[hit, { ...hit, by: 0.5 }], "by: must be an integer"],
  [[hit, { ...hit, name: ".." }], "name: must be a string of 1 to 256 UTF-8 bytes"],
  [[hit, { ...hit, name: "\ud800" }], "lone surrogate"],
  [[hit, { type: "put", key: "k" }], "value: required field is missing"],
  [[hit, { type: "put", key: "k", value: 1, ifmatch: 1 }], "ifmatch: unknown field"],
  [[hit, { type: "put", key: "k", value: 1, ttlMs: 0 }], "ttlMs: must be"],
  [
    [{ type: "put", key: "k", value: 1, ifMatch: 1, ifAbsent: true }],
    `"writes[0]" field can't have both`,
  ],
  [[hit, { ...hit, ifMatch: 1 }], "ifMatch: unknown field"],
  [[hit, { type: "check", key: "k", expected: 1 }], 'Unknown field "expected"'],
])("a mistake rejects the whole batch: %#", async (writes, detail) => {
  const service = new FakeService();
  expect(await send(service, writes)).toMatchObject({
    status: 400,
    json: { detail: expect.stringContaining(detail), outcome: "none" },
  });
  expect((await service.request("GET", "/v1/counters/hits")).status).toBe(404);
});

test("a condition in a header is rejected, because it would be ignored", async () => {
  expect((await send(new FakeService(), [hit], { "if-match": '"1"' })).status).toBe(400);
});

function sendAtomic(service: FakeService, writes: unknown, headers: Record<string, string> = {}) {
  return service.request("POST", "/v1/batch", { body: { atomic: true, writes }, headers });
}

const put = { type: "put", key: "k", value: { a: 1 } };

test.each([
  [{ key: "k" }, 1],
  [{ key: "k", ifMatch: 1, value: { a: 1 } }, 1],
  [{ key: "other", ifAbsent: true }, null],
])("the check %j lets an atomic batch write", async (check, revision) => {
  const service = new FakeService();
  await send(service, [put]);
  const { json } = await sendAtomic(service, [{ type: "check", ...check }, hit]);
  expect(json["results"]).toEqual([
    { status: 200, revision },
    { status: 200, value: 1, added: 1 },
  ]);
  expect((await service.request("GET", "/v1/registers/k")).json).toMatchObject({ revision: 1 });
});

test.each([
  [{ type: "check", key: "other" }, 412],
  [{ type: "check", key: "k", ifMatch: 2 }, 412],
  [{ type: "check", key: "k", ifAbsent: true }, 412],
  [{ type: "check", key: "k", value: null }, 412],
  [{ type: "delete", key: "other" }, 404],
  [{ ...hit, by: Number.MAX_SAFE_INTEGER }, 422],
])("%j undoes an atomic batch with %i", async (write, status) => {
  const service = new FakeService();
  await send(service, [put]);
  const before = service.machine.stateHash();
  const reply = await sendAtomic(service, [hit, write, put]);
  expect(reply).toMatchObject({ status, json: { step: 1, outcome: "none" } });
  expect(service.machine.stateHash()).toBe(before);
});

test("a key replays the rejection of an atomic batch, and fits no other batch", async () => {
  const service = new FakeService();
  const key = { "idempotency-key": "k" };
  const writes = [hit, { type: "check", key: "k" }];
  await sendAtomic(service, writes, key);
  await send(service, [put]);
  expect((await sendAtomic(service, writes, key)).json).toMatchObject({ status: 412, step: 1 });
  expect((await send(service, writes, key)).json).toMatchObject({ code: "QUORATE_KEY_REUSED" });
});

test("atomic in the URL is rejected instead of ignored", async () => {
  const body = JSON.stringify({ writes: [put] });
  const reply = await new FakeService().request("POST", "/v1/batch?atomic=true", { body });
  expect(reply).toMatchObject({ status: 400, json: { field: "atomic" } });
});

test.each([{}, { atomic: false }])("a check is refused in a batch with %j", async (options) => {
  const service = new FakeService();
  const writes = [hit, { type: "check", key: "k", ifAbsent: true }];
  const reply = await service.request("POST", "/v1/batch", { body: { ...options, writes } });
  expect(reply).toMatchObject({
    status: 400,
    json: { outcome: "none", step: 1, detail: expect.stringContaining("set `atomic` to true") },
  });
  expect((await service.request("GET", `/v1/counters/${hit.name}`)).status).toBe(404);
});

test("a failed comparison returns a large stored value in full", async () => {
  const service = new FakeService();
  const value = "x".repeat(10_000);
  const comparison = { key: "k", expected: "other", value: 1 };
  const batch = await send(service, [
    { type: "put", key: "k", value },
    { type: "compare-and-set", ...comparison },
  ]);
  expect(batch.json).toMatchObject({ results: [{}, { status: 412, value }] });
  const { key, ...body } = comparison;
  const single = await service.request("POST", `/v1/registers/${key}/compare-and-set`, { body });
  expect(single.json).toMatchObject({ status: 412, value });
});
