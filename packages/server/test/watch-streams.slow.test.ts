// All watches and feeds of a client over HTTP share one response, also behind a load balancer.

import type { ConnectOptions, WatchStatus } from "@quorate/client";
import {
  clientPath,
  contentType,
  encodeRequest,
  encodeStreamRequest,
} from "@quorate/client/protocol";
import { encodeCall } from "@quorate/state/protocol";
import { afterEach, describe, expect, test } from "vitest";
import { hashToken } from "../src/index.ts";
import { type Client, Cluster, hit, longNames } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

/** Returns a client whose requests go to these members in turn, and the details of its traffic. */
function throughBalancer(ids: readonly string[], options: Partial<ConnectOptions> = {}) {
  const traffic = { requests: 0, streams: 0, open: 0, bytes: 0, isDown: false };
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    traffic.requests += 1;
    if (traffic.isDown) throw new TypeError("Failed to fetch");
    const { handle } = cluster.member(ids[traffic.requests % ids.length] ?? "");
    const response = await handle(new Request(url, init));
    if (!response.headers.has("x-accel-buffering")) return response;
    traffic.streams += 1;
    traffic.open += 1;
    const counting = new TransformStream<Uint8Array, Uint8Array>({
      transform(bytes, stream) {
        traffic.bytes += bytes.length;
        stream.enqueue(bytes);
      },
    });
    const onEnd = (): void => void (traffic.open -= 1);
    void response.body
      ?.pipeTo(counting.writable, { signal: init.signal as AbortSignal })
      .then(onEnd, onEnd);
    return new Response(counting.readable, response);
  };
  return { client: cluster.connect("http", ["balancer"], { fetch, ...options }), traffic };
}

function watchMany(client: Client, count: number) {
  return Array.from({ length: count }, (_, at) => client.watch.counters.get(`key${at}`));
}

const nextOf = (watches: readonly AsyncIterator<unknown>[]) =>
  cluster.settle(Promise.all(watches.map(async (watch) => (await watch.next()).value)));
const add = (input: typeof hit) =>
  cluster.settle(cluster.member(cluster.leader).node.call.counters.add(input));

test("100 watches that begin together need one request, and leave nothing open", async () => {
  cluster = await Cluster.start();
  const { client, traffic } = throughBalancer(["a"]);
  const watches = watchMany(client, 100);
  await nextOf(watches);
  expect(traffic).toMatchObject({ requests: 1, open: 1 });
  for (const watch of watches) await watch.return?.();
  await cluster.clock.run(200);
  expect(traffic).toMatchObject({ requests: 1, open: 0 });
});

test("watches and the pages of a feed begin and end in the stream that is open", async () => {
  cluster = await Cluster.start();
  const { client, traffic } = throughBalancer(["a"]);
  for (const watch of watchMany(client, 10)) await nextOf([watch]);
  const feed = client.changes.counters.counters();
  await nextOf([feed]);
  for (const value of [1, 2, 3]) {
    await add(hit);
    expect(await nextOf([feed])).toMatchObject([{ writes: [{ key: "hits", value }] }]);
  }
  expect(traffic).toMatchObject({ streams: 1, open: 1 });
});

test("watches share one endpoint, although stale reads take turns between all", async () => {
  cluster = await Cluster.start();
  const hosts = new Set<string>();
  const client = cluster.connect("http", undefined, {
    async fetch(url, init) {
      const { hostname } = new URL(url);
      const response = await cluster.member(hostname).handle(new Request(url, init));
      if (response.headers.has("x-accel-buffering")) hosts.add(hostname);
      return response;
    },
  });
  for (const watch of watchMany(client, 3)) {
    await nextOf([watch]);
    await cluster.settle(client.read.counters.all(undefined, { consistency: "stale" }));
  }
  expect(hosts.size).toBe(1);
});

test("behind a load balancer, a new watch neither interrupts nor repeats the others", async () => {
  cluster = await Cluster.start();
  for (const input of longNames(10)) await add(input);
  const { client, traffic } = throughBalancer(["a", "b", "c"]);
  const statuses: WatchStatus[] = [];
  await nextOf([client.watch.counters.all({ onStatus: (now) => statuses.push(now) })]);
  const bytesBefore = traffic.bytes;
  const watches = watchMany(client, 10);
  for (const watch of watches) await nextOf([watch]);
  expect(traffic.bytes - bytesBefore).toBeLessThan(bytesBefore / 10);
  for (const at of watches.keys()) await add({ name: `key${at}`, by: at });
  expect(await nextOf(watches)).toEqual([...watches.keys()]);
  expect(statuses).toEqual([{ isCurrent: true }]);
  expect(traffic.open).toBe(1);
});

test("100 watches without a network retry together", async () => {
  cluster = await Cluster.start();
  const { client, traffic } = throughBalancer(["a"]);
  traffic.isDown = true;
  const firsts = Promise.all(watchMany(client, 100).map((watch) => watch.next()));
  await cluster.clock.run(5000);
  expect(traffic.requests).toBeLessThan(25);
  traffic.isDown = false;
  expect(await cluster.settle(firsts)).toHaveLength(100);
});

test("watches that begin one after the other all leave a node that is cut off", async () => {
  cluster = await Cluster.start();
  const [lost = "", other = ""] = cluster.followers;
  cluster.suspend(lost);
  const firsts = [];
  for (const watch of watchMany(cluster.connect("http", [lost, other]), 5)) {
    firsts.push(watch.next());
    await cluster.clock.run(500);
  }
  expect(await Promise.race([Promise.all(firsts), cluster.clock.run(100)])).toHaveLength(5);
});

test("a watch whose input or query is rejected ends alone", async () => {
  cluster = await Cluster.start();
  const { client } = throughBalancer(["a"]);
  const good = client.watch.counters.get("hits");
  const unknown = Reflect.get(client.watch.counters, "sum") as () => AsyncIterator<unknown>;
  const large = client.watch.counters.get("x".repeat(1024 * 1024));
  const results = Promise.allSettled([unknown().next(), large.next(), good.next()]);
  expect(await cluster.settle(results)).toMatchObject([
    { reason: { code: "QUORATE_NOT_DEFINED", details: { reason: "query" } } },
    { reason: { code: "QUORATE_TOO_LARGE" } },
    { value: { done: false } },
  ]);
});

describe.each([[["a"]], [["a", "b", "c"]]])("at the nodes %j", (ids) => {
  test("a watch beyond the limit of its token begins when another one ends", async () => {
    const tokens = [{ name: "page", role: "read", hash: hashToken("secret") }] as const;
    cluster = await Cluster.start({}, {}, { access: { tokens, limits: { maxWatches: 3 } } });
    const { client } = throughBalancer(ids, { token: "secret", insecure: true });
    const watches = watchMany(client, 3);
    await nextOf(watches);
    const codes: unknown[] = [];
    const onStatus = ({ error }: WatchStatus) => codes.push(error?.code);
    const fourth = client.watch.counters.get("hits", { onStatus }).next();
    await cluster.clock.run(1000);
    expect(codes).toEqual(["QUORATE_RATE_LIMITED"]);
    await watches[0]?.return?.();
    await cluster.settle(fourth);
    expect(codes).toEqual(["QUORATE_RATE_LIMITED", undefined]);
  });
});

/** Posts a request about the stream `s` with watches of these ids. */
function post(type: "open" | "change", ids: readonly number[], path: string): Promise<Response> {
  const call = encodeCall({ path, input: "hits" });
  const watch = encodeRequest({ type: "watch", call, minIndex: 0 });
  const started = ids.map((id) => ({ id, digest: undefined, content: watch.content }));
  const request = { type, streamId: "s", replacedId: undefined, ended: [], started };
  const { kind, content } = encodeStreamRequest(request);
  const body = Uint8Array.of(kind, ...content);
  const init = { method: "POST", headers: { "content-type": contentType }, body };
  return cluster.member("a").handle(new Request(`http://a${clientPath}`, init));
}

test("a node keeps one result of each watch for a client that does not read", async () => {
  cluster = await Cluster.start();
  const { body } = await post("open", [1, 2, 3], "counters.get");
  for (let count = 0; count < 20; count += 1) await add(hit);
  await cluster.clock.run(200);
  const frames: Uint8Array[] = [];
  void body?.pipeTo(new WritableStream({ write: (frame) => void frames.push(frame) }));
  await cluster.clock.run(10);
  // The first frame is empty. A result ends with its result.
  expect(frames.slice(1).map((frame) => frame.at(-1))).toEqual([20, 20, 20]);
});

test("unread failures fill a stream like watches", async () => {
  cluster = await Cluster.start();
  await post("open", [...Array.from({ length: 1024 }).keys()], "counters.unknown");
  await cluster.clock.run(200);
  const rejection = await post("change", [2000], "counters.get");
  expect(await rejection.bytes()).toEqual(Uint8Array.of(0));
});
