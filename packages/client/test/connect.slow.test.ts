// The checks of a client before it sends anything, and its handling of responses that do not come
// from a node.
import { setImmediate as nextTurn } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { VirtualClock } from "@quorate/memory";
import { encodeFailure, encodeResult } from "@quorate/state/protocol";
import { describe, expect, expectTypeOf, onTestFinished, test } from "vitest";
import { connect, type ConnectOptions, type StateClient } from "../src/index.ts";
import { contentType, encodeWatchFrame } from "../src/protocol/index.ts";

/** The type of a state, as a program gets it by `import type`. */
type Shop = {
  readonly counters: {
    readonly commands: {
      readonly add: (
        tables: never,
        input: { readonly name: string; readonly by: number },
      ) => number;
    };
    readonly queries: { readonly get: (tables: never, name: string) => number | undefined };
  };
};

test("names, inputs and results have the types of the state", () => {
  const client = connect<Shop>({ endpoints: ["http://a"] });
  expectTypeOf(client.call.counters.add)
    .parameter(0)
    .toEqualTypeOf<{ readonly name: string; readonly by: number }>();
  expectTypeOf(client.read.counters.get).returns.resolves.toEqualTypeOf<number | undefined>();
  expectTypeOf(client.watch.counters.get).returns.toEqualTypeOf<
    AsyncIterableIterator<number | undefined>
  >();
  // @ts-expect-error there is no such command
  void client.call.counters.subtract;
});

test("an async function can return the functions of a client", async () => {
  const client = connect<Shop>({ endpoints: ["http://a"] });
  const { call } = client;
  expect(await Promise.resolve(call.counters)).toBe(call.counters);
});

test.each<[string, unknown, RegExp]>([
  ["a misspelled option", { endpoints: ["tcp://node:1"], timeout: 5 }, /timeout/],
  ["no options", undefined, /^the options argument must be an object, not undefined/],
  ["no endpoints", { endpoints: [] }, /`endpoints`.* empty/],
  ["another protocol", { endpoints: ["ftp://a"] }, /"ftp:\/\/a" .*valid node address/],
  ["a path of a client port", { endpoints: ["tcp://a:1/v1"] }, /"tcp:\/\/a:1\/v1" .*a path/],
  ["a query", { endpoints: ["http://a/v1?b"] }, /"http:\/\/a\/v1" .*a query/],
  ["a path alone outside of a page", { endpoints: ["/v1"] }, /"\/v1" .*valid node address/],
  ["a client port without a port", { endpoints: ["tcp://a"] }, /"tcp:\/\/a" .*missing a port/],
  ["a name as cluster id", { endpoints: ["tcp://a:1"], clusterId: "shop" }, /^clusterId must be /],
  ["a time of a wrong type", { endpoints: ["tcp://a:1"], timeoutMs: "1s" }, /^timeoutMs must be /],
])("%s: the options are rejected with the remedy", (_, options, message) => {
  const rejected = { code: "QUORATE_OPTIONS_INVALID", message: expect.stringMatching(message) };
  expect(() => connect(options as ConnectOptions)).toThrow(expect.objectContaining(rejected));
});

test("where there are no sockets, calls reject with the reason", async () => {
  const dial = () => {
    throw new Error("no sockets");
  };
  await using client = connect<Shop>({ endpoints: ["tcp://a:1"], dial });
  await expect(client.read.counters.get("hits")).rejects.toThrow("no sockets");
  await expect(client.call.counters.add({ name: "hits", by: 1 })).rejects.toThrow("no sockets");
  await expect(client.watch.counters.get("hits").next()).rejects.toThrow("no sockets");
});

/** The channel to a node that never responds. */
const channel = {
  write: () => true,
  end() {},
  destroy() {},
  pause() {},
  resume() {},
  bufferedBytes: () => 0,
};

test("a client has at most 20,000 pending calls", async () => {
  const client = connect<Shop>({
    endpoints: ["tcp://a:1"],
    dial: () => channel,
    clock: new VirtualClock({ idleTurns: 50 }),
  });
  const read = () =>
    client.read.counters.get("hits", { consistency: "stale" }).catch((error: unknown) => error);
  const calls = Array.from({ length: 20_000 }, read);
  expect(await read()).toMatchObject({ code: "QUORATE_BUSY", outcome: "none" });
  await client.close();
  expect(await calls[0]).toMatchObject({ code: "QUORATE_CLOSED" });
});

test("a command that waits for the session of an earlier one ends at its own deadline", async () => {
  const clock = new VirtualClock({ idleTurns: 50 });
  await using client = connect<Shop>({ endpoints: ["tcp://a:1"], dial: () => channel, clock });
  client.call.counters.add({ name: "hits", by: 1 }).catch(() => {});
  const hurried = clock.settle(
    client.call.counters.add({ name: "hits", by: 1 }, { timeoutMs: 100 }),
  );
  await expect(hurried).rejects.toMatchObject({ code: "QUORATE_UNREACHABLE", outcome: "none" });
  await expect(hurried).rejects.toThrow("tcp://a:1 hasn't responded yet");
  expect(clock.now()).toBeLessThan(200);
});

test("a command is rejected at once if there is no room for the call that opens its session", async () => {
  // This clock never moves, so the call cannot end at its deadline.
  const clock = new VirtualClock();
  await using client = connect<Shop>({ endpoints: ["tcp://a:1"], dial: () => channel, clock });
  for (let count = 1; count < 20_000; count += 1) client.read.counters.get("hits").catch(() => {});
  await expect(client.call.counters.add({ name: "hits", by: 1 })).rejects.toMatchObject({
    code: "QUORATE_BUSY",
  });
});

function abandonedClock(): WeakRef<VirtualClock> {
  const clock = new VirtualClock({ idleTurns: 50 });
  const client = connect<Shop>({ endpoints: ["tcp://a:1"], dial: () => channel, clock });
  void client.watch.counters.get("hits", { signal: new AbortController().signal }).next();
  return new WeakRef(clock);
}

test("an open watch does not keep a client in memory that nothing else refers to", async () => {
  const clock = abandonedClock();
  // A weak reference keeps its target until the end of the turn.
  await nextTurn();
  globalThis.gc?.();
  expect(clock.deref()).toBeUndefined();
});

/**
 * Reads one response, aborts the watch and does not ask for its end. Returns the input, which only
 * the watch refers to.
 */
async function abortedInput(client: StateClient<Shop>): Promise<WeakRef<object>> {
  const input = {};
  const leaving = new AbortController();
  await client.watch.counters.get(input as never, { signal: leaving.signal }).next();
  leaving.abort();
  return new WeakRef(input);
}

test("a client does not keep a watch that was aborted between two responses", async () => {
  const encoded = encodeResult({ type: "ok", index: 1, term: 1, replayed: false, value: 7 });
  const frame = encodeWatchFrame({ id: 1, digest: "seven", response: encoded });
  const fetch = async () => new Response(frame, { headers: { "content-type": contentType } });
  await using client = connect<Shop>({
    endpoints: ["http://a:1"],
    fetch,
    clock: new VirtualClock({ idleTurns: 50 }),
  });
  const input = await abortedInput(client);
  await nextTurn();
  globalThis.gc?.();
  expect(input.deref()).toBeUndefined();
});

describe("over HTTP", () => {
  const responding = (respond: () => Response, clusterId: string | null = "5f0c2a9e41d7b386") => {
    const clock = new VirtualClock({ idleTurns: 50 });
    const requests: string[] = [];
    const fetch = async (url: string): Promise<Response> => {
      requests.push(url);
      return respond();
    };
    const client = connect<Shop>({
      endpoints: ["http://a"],
      fetch,
      clock,
      clusterId: clusterId ?? undefined,
    });
    onTestFinished(() => client.close());
    return { client, requests, clock };
  };

  test("a response that is not from a node ends the call, with an unknown outcome if its status is a success", async () => {
    const { client, requests } = responding(() => new Response("<h1>Log in</h1>"));
    const error = {
      code: "QUORATE_RESPONSE_INVALID",
      outcome: "unknown",
      details: { endpoint: "http://a", status: 200 },
    };
    await expect(client.call.counters.add({ name: "hits", by: 1 })).rejects.toMatchObject(error);
    expect(requests).toEqual(["http://a/v1/client"]);
  });

  test("a rejecting status guarantees that the call had no effect", async () => {
    const { client } = responding(() => new Response("", { status: 403 }));
    const error = { code: "QUORATE_RESPONSE_INVALID", outcome: "none" };
    await expect(client.call.counters.add({ name: "hits", by: 1 })).rejects.toMatchObject(error);
  });

  test("the error of a proxy is retried until the time is over", async () => {
    const { client, requests, clock } = responding(() => new Response("", { status: 502 }));
    const error = {
      code: "QUORATE_PROPOSAL_TIMEOUT",
      outcome: "unknown",
      message: expect.stringContaining("status 502"),
    };
    const call = clock.settle(client.call.counters.add({ name: "hits", by: 1 }));
    await expect(call).rejects.toMatchObject(error);
    expect(requests.length).toBeGreaterThan(1);
  });

  test("a first command that was never sent has no effect, whatever a proxy responds", async () => {
    const { client, clock } = responding(() => new Response("", { status: 502 }), null);
    const call = clock.settle(client.call.counters.add({ name: "hits", by: 1 }));
    await expect(call).rejects.toMatchObject({ code: "QUORATE_RESPONSE_INVALID", outcome: "none" });
  });

  test("no command is sent through a proxy that removes the cluster id", async () => {
    const encoded = encodeResult({
      type: "ok",
      index: 1,
      term: 1,
      replayed: false,
      value: 7,
    });
    const headers = { "content-type": contentType };
    const { client, requests } = responding(
      () => new Response(new Uint8Array(encoded), { headers }),
      null,
    );
    const error = { outcome: "none", hint: expect.stringContaining("Raft-Cluster-Id") };
    await expect(client.call.counters.add({ name: "hits", by: 1 })).rejects.toMatchObject(error);
    expect(requests).toHaveLength(1);
  });

  test("a client of https:// endpoints sends nothing over http://, wherever a node says that the leader is", async () => {
    const urls: string[] = [];
    const notLeader = new QuorateError({
      code: "QUORATE_NOT_LEADER",
      message: "b leads",
      retryable: true,
      details: { address: "b:8101" },
    });
    const fetch = async (url: string): Promise<Response> => {
      urls.push(url);
      const body = new Uint8Array(encodeFailure(notLeader));
      return new Response(body, { headers: { "content-type": "application/octet-stream" } });
    };
    const clock = new VirtualClock({ idleTurns: 50 });
    await using client = connect<Shop>({ endpoints: ["https://a"], fetch, clock });
    const call = clock.settle(client.call.counters.add({ name: "secret", by: 1 }));
    await expect(call).rejects.toMatchObject({ code: "QUORATE_NO_LEADER" });
    expect(urls).toContain("https://b:8101/v1/client");
    expect(urls.filter((url) => !url.startsWith("https://"))).toEqual([]);
  });
});
