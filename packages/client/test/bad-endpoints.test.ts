// How a client handles endpoints that don't lead to a node, and nodes that are slow to refuse.
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { encodeFailure, encodeResult } from "@quorate/state/protocol";
import { describe, expect, onTestFinished, test } from "vitest";
import { connect } from "../src/index.ts";
import {
  clusterIdHeader,
  contentType,
  encodeRequest,
  encodeWatchFrame,
} from "../src/protocol/index.ts";

type Shop = {
  readonly sales: {
    readonly commands: { readonly add: () => number };
    readonly queries: { readonly count: () => number };
  };
};
type Respond = () => Response;
type Endpoint = { readonly respond: Respond; readonly afterMs?: number };

const clusterId = "5f0c2a9e41d7b386";
const headers = { "content-type": contentType, [clusterIdHeader]: clusterId };
const seven = encodeResult({ type: "ok", index: 1, term: 1, replayed: false, value: 7 });
const fromNode = (bytes: Uint8Array) => new Response(new Uint8Array(bytes), { headers });
const failing = (code: string) => () =>
  fromNode(encodeFailure(new QuorateError({ code, message: code })));
const problem = (code: string, reason: string, status: number) => () =>
  Response.json(
    { code, reason },
    { status, headers: { "content-type": "application/problem+json" } },
  );

const healthy = () => fromNode(seven);
const watching = () => fromNode(encodeWatchFrame({ id: 2, digest: "seven", response: seven }));
const forbidden = failing("QUORATE_FORBIDDEN");
const page = () => new Response("<h1>Log in</h1>");
const notFound = () => new Response("404 page not found", { status: 404 });
const redirecting = () => {
  throw new TypeError("fetch failed", { cause: new Error("unexpected redirect") });
};

/** Connects to one endpoint for each argument, and records the requests that they receive. */
function clientOf(...endpoints: readonly Endpoint[]) {
  const clock = new VirtualClock({ idleTurns: 50 });
  const urls = endpoints.map((_, position) => `http://n${position}`);
  const requests: { readonly position: number; readonly body: Uint8Array }[] = [];
  const fetch = async (url: string, { body }: RequestInit) => {
    const position = urls.indexOf(new URL(url).origin);
    const { respond, afterMs = 1 } = endpoints[position] ?? { respond: notFound };
    requests.push({ position, body: body as Uint8Array });
    await new Promise<void>((resolve) => clock.schedule(clock.now() + afterMs, resolve));
    return respond();
  };
  const client = connect<Shop>({ endpoints: urls, clusterId, fetch, clock, timeoutMs: 2000 });
  onTestFinished(() => client.close());
  const add = () => clock.settle(client.call.sales.add(undefined, { idempotencyKey: "sale" }));
  const read = () => clock.settle(client.read.sales.count());
  const watch = () => clock.settle(client.watch.sales.count().next());
  return { client, clock, requests, add, read, watch };
}

describe.each<[string, Respond]>([
  ["a 404", notFound],
  ["an HTML page", page],
  ["a redirect", redirecting],
  ["a node's unknown route error", problem("QUORATE_REQUEST_INVALID", "route", 404)],
  ["a node's wrong host error", problem("QUORATE_FORBIDDEN", "host", 403)],
])("an endpoint that responds with %s", (_, respond) => {
  test.each(["add", "read"] as const)("doesn't stop %s, and is then avoided", async (name) => {
    const calls = clientOf({ respond }, { respond: healthy });
    expect([await calls[name](), await calls[name]()]).toEqual([7, 7]);
    expect(calls.requests.map(({ position }) => position)).toEqual([0, 1, 1]);
  });

  test("doesn't stop a watch", async () => {
    const { watch } = clientOf({ respond }, { respond: watching });
    expect(await watch()).toMatchObject({ value: 7 });
  });

  test.each(["add", "read", "watch"] as const)("fails %s early if they all do", async (name) => {
    const calls = clientOf({ respond }, { respond, afterMs: 300 }, { respond, afterMs: 300 });
    await expect(calls[name]()).rejects.toMatchObject({ retryable: false });
    expect(calls.clock.now()).toBeLessThan(1000);
  });
});

test("a response that can't be decoded doesn't stop a call", async () => {
  const { add } = clientOf({ respond: () => fromNode(Uint8Array.of(99)) }, { respond: healthy });
  expect(await add()).toBe(7);
});

test("a bad endpoint doesn't hide that the cluster has no leader", async () => {
  const { read } = clientOf({ respond: notFound }, { respond: failing("QUORATE_NO_LEADER") });
  await expect(read()).rejects.toMatchObject({ code: "QUORATE_NO_LEADER", retryable: true });
});

test("a node's refusal doesn't rule out an attempt that a proxy may have forwarded", async () => {
  const { add } = clientOf({ respond: page }, { respond: forbidden });
  await expect(add()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN", outcome: "unknown" });
});

describe("a leadership transfer", () => {
  const { kind } = encodeRequest({ type: "transfer", to: undefined });

  test("moves on if a proxy rejects it", async () => {
    const { client, clock, requests } = clientOf({ respond: notFound }, { respond: healthy });
    await clock.settle(client.transferLeadership());
    expect(requests.filter(({ body }) => body[0] === kind).at(-1)).toMatchObject({ position: 1 });
  });

  test("isn't repeated if a proxy may have forwarded it", async () => {
    const { client, clock, requests } = clientOf({ respond: page }, { respond: healthy });
    const transfer = clock.settle(client.transferLeadership());
    await expect(transfer).rejects.toMatchObject({ outcome: "unknown" });
    expect(requests.filter(({ body }) => body[0] === kind)).toHaveLength(1);
  });
});

describe("a write that's refused while another attempt is in flight", () => {
  const slowRefusal = { respond: forbidden, afterMs: 300 };

  test("has no effect once that attempt is refused too", async () => {
    const { add, requests } = clientOf(slowRefusal, slowRefusal, slowRefusal);
    await expect(add()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN", outcome: "none" });
    expect(requests).toHaveLength(2);
  });

  test("succeeds if that attempt does", async () => {
    const { add } = clientOf({ respond: healthy, afterMs: 300 }, { respond: forbidden });
    expect(await add()).toBe(7);
  });

  test("has an unknown outcome if that attempt outlasts the deadline", async () => {
    const { add } = clientOf({ respond: healthy, afterMs: 5000 }, { respond: forbidden });
    await expect(add()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN", outcome: "unknown" });
  });
});

test("a refused read doesn't wait for a hung node", async () => {
  const { read, clock } = clientOf({ respond: healthy, afterMs: 5000 }, { respond: forbidden });
  await expect(read()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
  expect(clock.now()).toBeLessThan(1000);
});

test.each([undefined, null, 8101, { timeoutMs: 5 }])("status(%j) is refused", async (endpoint) => {
  const client = connect<Shop>({ endpoints: ["http://127.0.0.1:1"] });
  onTestFinished(() => client.close());

  await expect(client.status(endpoint as never)).rejects.toMatchObject({
    code: "QUORATE_ARGUMENT_INVALID",
    message: expect.stringContaining("endpoint"),
  });
});
