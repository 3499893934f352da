// Plain HTTP requests to a follower, which checks them itself and forwards the writes.

import { expect, onTestFinished, test } from "vitest";
import { hashToken, serve, type ServeOptions } from "../../src/index.ts";
import { Cluster, hit } from "../support/cluster.ts";

const ADD = "/v1/call/counters/add";
const GET = `/v1/read/counters/get?input=${encodeURIComponent('"hits"')}`;

async function started(options: ServeOptions = {}, stateLimits = {}) {
  const cluster = await Cluster.start({}, stateLimits);
  onTestFinished(() => cluster.close());
  const client = async (id = "") => {
    const { handle } = await serve(cluster.member(id).node, { access: "open", ...options });
    return async (path: string, body?: unknown, headers: Record<string, string> = {}) => {
      const request = new Request(`http://localhost${path}`, {
        headers: { "content-type": "application/json", authorization: "Bearer ann", ...headers },
        ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
      });
      const response = await cluster.settle(Promise.resolve(handle(request)));
      const json: unknown = await response.json();
      return { status: response.status, headers: Object.fromEntries(response.headers), json };
    };
  };
  const [follower, other] = cluster.followers;
  return { cluster, first: await client(follower), second: await client(other) };
}

test("one key sent to two followers counts once, and only the retry is replayed", async () => {
  const { first, second } = await started();
  const key = { "idempotency-key": "k" };
  const original = await first(ADD, hit, key);
  const retry = await second(ADD, hit, key);
  expect(original).toMatchObject({ status: 200, json: { result: 1 } });
  expect(original.headers).not.toHaveProperty("idempotency-replayed");
  expect(retry).toMatchObject({ json: original.json, headers: { "idempotency-replayed": "true" } });
  expect(await first(GET)).toMatchObject({ json: { result: 1 } });
});

test.each([
  ["a write", ADD, hit, 2],
  ["a read", GET, undefined, 1],
])("%s waits out an election", async (_, path, body, result) => {
  const { cluster, first } = await started();
  await first(ADD, hit);
  await cluster.kill(cluster.leader);
  expect(await first(path, body)).toMatchObject({ status: 200, json: { result } });
});

test("a partitioned follower closes the connection, so that a retry can go elsewhere", async () => {
  const { cluster, first, second } = await started();
  cluster.isolate(cluster.followers[0] ?? "");
  await cluster.clock.run(2000);
  expect(await first(ADD, hit)).toMatchObject({
    status: 503,
    headers: { connection: "close", "retry-after": "1" },
    json: { code: "QUORATE_NO_LEADER", outcome: "none" },
  });
  expect((await second(ADD, hit)).headers).not.toHaveProperty("connection");
});

test("a follower that can only hear the leader closes the connection too", async () => {
  const { cluster, first } = await started();
  await first(ADD, hit);
  cluster.mute(cluster.followers[0] ?? "");
  expect(await first(ADD, hit)).toMatchObject({ status: 504, headers: { connection: "close" } });
});

test("roles and rate limits apply, and each follower counts its own requests", async () => {
  const limits = { requestsPerSecond: 3 };
  const tokens = [{ name: "ann", role: "write", hash: hashToken("ann"), limits }] as const;
  const { first, second } = await started({ access: { tokens } });
  expect(await first("/v1/call/counters/reset", "hits")).toMatchObject({ status: 403 });
  expect(await first("/v1/call/counters/newer", "hits")).toMatchObject({
    json: { code: "QUORATE_NOT_DEFINED", detail: expect.stringContaining("responding node") },
  });
  const burst = [await first(ADD, hit), await first(ADD, hit), await first(ADD, hit)];
  expect(burst.at(-1)).toMatchObject({ status: 429 });
  expect(await second(ADD, hit)).toMatchObject({ status: 200 });
});

test("`authorize` applies, and users don't share idempotency keys", async () => {
  const { first, second } = await started({
    authorize: {
      identify: ({ token = "" }) => ({ id: token }),
      allow: ({ user }) => user.id !== "eve",
    },
  });
  const as = (user: string) => ({ authorization: `Bearer ${user}`, "idempotency-key": "k" });
  expect(await first(ADD, hit, as("eve"))).toMatchObject({ status: 403 });
  expect(await first(ADD, hit, as("ann"))).toMatchObject({ json: { result: 1 } });
  expect(await second(ADD, hit, as("bob"))).toMatchObject({ json: { result: 2 } });
});

test("the leader's storage quota and unknown commands are reported as usual", async () => {
  const { cluster, first } = await started({}, { maxStateBytes: 2048 });
  const startMs = cluster.clock.now();
  expect(await first(ADD, { name: "x".repeat(3000), by: 1 })).toMatchObject({
    json: { code: "QUORATE_STATE_FULL", outcome: "none" },
  });
  expect(await first("/v1/call/counters/typo", hit)).toMatchObject({
    json: { code: "QUORATE_NOT_DEFINED", outcome: "none" },
  });
  expect(cluster.clock.now() - startMs).toBeLessThan(100);
});
