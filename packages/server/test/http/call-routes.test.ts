// Commands and queries in plain JSON, without a route of the application.

import { fullCodeOf } from "@quorate/contracts";
import type { StateNode } from "@quorate/node";
import { decodeRequest } from "@quorate/state/protocol";
import { beforeEach, expect, test, vi } from "vitest";
import { type RunningService, serve } from "../../src/index.ts";
import type { Shop } from "../support/cluster.ts";
import { singleMember } from "../support/single-member.ts";

let node: StateNode<Shop>;
let service: RunningService;

beforeEach(async () => {
  node = await singleMember();
  service = await serve(node, { access: "open" });
  return () => service.close();
});

async function send(
  method: string,
  path: string,
  body?: unknown,
  headers: Record<string, string> = {},
) {
  const json = body === undefined ? {} : { body: JSON.stringify(body) };
  const type = { "content-type": "application/json" };
  const request = new Request(`http://a.test${path}`, {
    method,
    headers: { ...type, ...headers },
    ...json,
  });
  const response = await service.handle(request);
  return { status: response.status, headers: response.headers, json: await response.json() };
}

const hit = { name: "hits", by: 2 };

test("a command takes its input from the body, once for each idempotency key", async () => {
  const key = { "idempotency-key": "k" };
  const first = await send("POST", "/v1/call/counters/add", hit, key);
  expect(first).toMatchObject({
    status: 200,
    json: { result: 2, index: expect.any(Number), term: 1 },
  });
  const second = await send("POST", "/v1/call/counters/add", hit, key);
  expect(second.json).toEqual(first.json);
  expect(second.headers.get("idempotency-replayed")).toBe("true");
});

test("a query takes its input from the body or the URL", async () => {
  await node.call.counters.add(hit);
  expect((await send("POST", "/v1/read/counters/get", "hits")).json).toMatchObject({ result: 2 });
  expect(
    (await send("GET", '/v1/read/counters/get?input="hits"&consistency=stale')).json,
  ).toMatchObject({ result: 2 });
  expect((await send("GET", "/v1/read/counters/all")).json).toMatchObject({ result: { hits: 2 } });
  expect((await send("GET", '/v1/read/counters/get?input="none"')).json).not.toHaveProperty(
    "result",
  );
});

test("a watch sends the result, and each later one", async () => {
  const response = await service.handle(
    new Request('http://a.test/v1/watch/counters/get?input="hits"'),
  );
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  const next = async () =>
    JSON.parse(/^data: (.*)$/m.exec((await reader?.read())?.value ?? "")?.[1] ?? "null");
  expect(await next()).toBeNull(); // the headers' comment
  expect(await next()).toEqual({ index: expect.any(Number) });
  await node.call.counters.add(hit);
  expect(await next()).toMatchObject({ result: 2 });
});

test("a rejection is a problem with the code and the details of the command", async () => {
  const reply = await send("POST", "/v1/call/counters/add", { name: "hits", by: -1 });
  expect(reply).toMatchObject({
    status: 422,
    json: { code: "NEGATIVE", name: "hits", outcome: "none", hint: "Nothing was changed." },
  });
});

test.each([
  ["POST", "/v1/call/counters/subtract", 404, "QUORATE_NOT_DEFINED/command"],
  ["GET", "/v1/read/counters/sum", 404, "QUORATE_NOT_DEFINED/query"],
  ["GET", "/v1/watch/counters/sum", 404, "QUORATE_NOT_DEFINED/query"],
  ["GET", "/v1/read/counters/get?input=hits", 400, "QUORATE_REQUEST_INVALID/json"],
  ["GET", "/v1/call/counters/add", 405, "QUORATE_REQUEST_INVALID/method"],
])("%s %s has the status %i", async (method, path, status, code) => {
  const response = await send(method, path);
  expect([response.status, fullCodeOf(response.json)]).toEqual([status, code]);
});

test("the text of a command's exception does not reach the caller", async () => {
  const reply = await send("POST", "/v1/call/counters/fail", "the password is swordfish");
  expect(reply).toMatchObject({
    status: 500,
    json: { code: "QUORATE_COMMAND_FAILED", path: "counters.fail", outcome: "none" },
  });
  expect(JSON.stringify(reply.json)).not.toContain("swordfish");
});

test.each([
  [{ "idempotency-key": "k" }, false],
  [{ "idempotency-key": "k", "raft-retry": "false" }, false],
  [{ "idempotency-key": "k", "raft-retry": "true" }, true],
])("with the headers %j, the leader gets a retry: %s", async (headers, isRetry) => {
  const proposals = vi.spyOn(node, "runRequest");
  expect((await send("POST", "/v1/call/counters/add", hit, headers)).json).toMatchObject({
    result: 2,
  });
  expect(proposals.mock.calls.map(([bytes]) => decodeRequest(bytes))).toMatchObject([{ isRetry }]);
});

test.each([{ "raft-retry": "true" }, { "idempotency-key": "k", "raft-retry": "yes" }])(
  "the headers %j are rejected",
  async (headers) => {
    const reply = await send("POST", "/v1/call/counters/add", hit, headers);
    expect(reply).toMatchObject({ status: 400, json: { field: "Raft-Retry" } });
  },
);
