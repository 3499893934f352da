// The limits of the client port. The node keeps working, whatever clients send or fail to read.
import { maxFrameBytes } from "@quorate/client/protocol";
import { encodeFrame } from "@quorate/connection";
import { afterEach, expect, test, vi } from "vitest";
import { Cluster } from "./support/cluster.ts";
import { query, RawClient, watch } from "./support/raw-client.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const many = (count: number) => Array.from({ length: count }, () => query);

test("a frame of 4 MiB is processed in slices, between which the node does other work", async () => {
  cluster = await Cluster.start();
  const queries = vi.spyOn(cluster.member("a").node.raft, "query");
  const client = await RawClient.open(cluster);
  const requests = many(Math.floor(maxFrameBytes / 70));
  client.send(...requests);
  const slices = [];
  for (let before = 0; client.responses < requests.length; before = queries.mock.calls.length) {
    await new Promise((resolve) => setImmediate(resolve));
    slices.push(queries.mock.calls.length - before);
  }
  expect(Math.max(...slices)).toBe(128);
});

test("no more requests are read while maxInFlight requests are in flight", async () => {
  cluster = await Cluster.start({ maxInFlight: 10 });
  const { raft } = cluster.member("a").node;
  const response = Promise.withResolvers<Awaited<ReturnType<typeof raft.query>>>();
  const queries = vi.spyOn(raft, "query").mockReturnValue(response.promise);
  const client = await RawClient.open(cluster);
  client.send(...many(100));
  await cluster.clock.run(10);
  expect(queries).toHaveBeenCalledTimes(10);
  expect(client.far.isPaused).toBe(true);
  response.resolve({ result: 1, index: 1, term: 1, consistency: "stale" });
  await cluster.clock.run(10);
  expect(client.responses).toBe(100);
  expect(client.far.isPaused).toBe(false);
});

test("a new connection takes the place of the one that was idle for the longest time", async () => {
  cluster = await Cluster.start({ maxConnections: 3 });
  const [used, idle, watching] = [
    await RawClient.open(cluster),
    await RawClient.open(cluster),
    await RawClient.open(cluster),
  ];
  watching.send(watch);
  await cluster.clock.run(10);
  used.send(query);
  await cluster.clock.run(10);
  const next = await RawClient.open(cluster);
  expect([used, idle, watching, next].map(({ isClosed }) => isClosed)).toEqual([
    false,
    true,
    false,
    false,
  ]);
  expect(idle.codes).toEqual(["QUORATE_BUSY"]);
});

test("a new connection is refused if all others are busy", async () => {
  cluster = await Cluster.start({ maxConnections: 2 });
  for (const client of [await RawClient.open(cluster), await RawClient.open(cluster)]) {
    client.send(watch);
  }
  await cluster.clock.run(10);
  const rejected = await RawClient.open(cluster);
  expect(rejected.codes).toEqual(["QUORATE_BUSY"]);
  expect(rejected.isClosed).toBe(true);
});

test("a client that does not read loses its connection at its limit of unread bytes", async () => {
  cluster = await Cluster.start({ maxUnreadBytes: 1000 });
  const client = await RawClient.open(cluster);
  client.far.isStalled = true;
  client.send(...many(10));
  await cluster.clock.run(10);
  expect(client.far.isPaused, "nothing more is read from it").toBe(true);
  expect(client.isClosed).toBe(false);
  client.send(...many(100));
  await cluster.clock.run(10);
  expect(client.isClosed).toBe(true);
});

test("when all clients together leave too much unread, the one that did not read for the longest time is cut off", async () => {
  cluster = await Cluster.start({ maxUnreadBytesTotal: 1500 });
  const [first, second] = [await RawClient.open(cluster), await RawClient.open(cluster)];
  for (const client of [first, second]) {
    client.far.isStalled = true;
    client.send(...many(60));
    await cluster.clock.run(10);
  }
  expect([first.isClosed, second.isClosed]).toEqual([true, false]);
});

test("a client that reads nothing for too long is cut off", async () => {
  cluster = await Cluster.start({ readingMs: 3000 });
  const client = await RawClient.open(cluster);
  client.far.isStalled = true;
  client.send(query);
  await cluster.clock.run(2500);
  expect(client.isClosed).toBe(false);
  await cluster.clock.run(2000);
  expect(client.isClosed).toBe(true);
});

test("small responses that a client does not read keep no buffer in memory that the limits do not count", async () => {
  cluster = await Cluster.start();
  const client = await RawClient.open(cluster);
  const write = vi.spyOn(client.far.channel, "write");
  client.far.isStalled = true;
  for (const request of many(5)) {
    client.send(request);
    await cluster.clock.run(10);
  }
  const uncountedBytes = write.mock.calls.map(([frame]) => frame.buffer.byteLength - frame.length);
  // The first response was written before the node could detect that the client does not read.
  expect(uncountedBytes.slice(1)).toEqual([0, 0, 0, 0]);
});

test("a client that sends pings and does not read gets no more than one response", async () => {
  cluster = await Cluster.start();
  const client = await RawClient.open(cluster);
  client.far.isStalled = true;
  for (let count = 0; count < 100; count += 1) client.near.channel.write(encodeFrame("ping"));
  await cluster.clock.run(10);
  expect(client.far.channel.bufferedBytes()).toBe(encodeFrame("alive").length);
});

test("a request that is too large is rejected, and the connection goes on", async () => {
  cluster = await Cluster.start({ maxRequestBytes: 100 });
  const client = await RawClient.open(cluster);
  client.send({ type: "write", request: new Uint8Array(101) }, query);
  await cluster.clock.run(10);
  expect(client.codes).toEqual(["QUORATE_TOO_LARGE"]);
  expect(client.responses).toBe(2);
});

test("a frame that is too large, or is not complete in time, ends the connection", async () => {
  cluster = await Cluster.start({ frameMs: 2000 });
  const [large, slow] = [await RawClient.open(cluster), await RawClient.open(cluster)];
  large.near.channel.write(encodeFrame("requests", new Uint8Array(maxFrameBytes + 1)));
  slow.near.channel.write(encodeFrame("requests", new Uint8Array(9)).subarray(0, 25));
  await cluster.clock.run(1000);
  expect(large.codes).toEqual(["QUORATE_DECODE_FAILED"]);
  expect([large.isClosed, slow.isClosed]).toEqual([true, false]);
  await cluster.clock.run(3000);
  expect(slow.isClosed).toBe(true);
});

test("a connection has a limited number of watches", async () => {
  cluster = await Cluster.start({ maxWatches: 2 });
  const client = await RawClient.open(cluster);
  client.send(watch, watch, watch);
  await cluster.clock.run(10);
  expect(client.codes).toEqual(["QUORATE_BUSY"]);
  expect(client.responses).toBe(3);
});

test.each([
  ["a hello that is no JSON", false, encodeFrame("hello", new Uint8Array(3))],
  [
    "a frame of another protocol",
    true,
    new TextEncoder().encode("GET / HTTP/1.1\r\nHost: a\r\n\r\n"),
  ],
  ["a message that is not complete", true, encodeFrame("requests", new Uint8Array(3))],
  [
    "a request of an unknown kind",
    true,
    encodeFrame("requests", Uint8Array.of(0, 0, 0, 9, 0, 0, 0, 0, 0, 0, 0, 0, 99)),
  ],
])("%s ends the connection with the reason", async (_, greets, bytes) => {
  cluster = await Cluster.start();
  const client = await RawClient.open(cluster, { greets });
  client.near.channel.write(bytes);
  await cluster.clock.run(10);
  expect(client.codes).toEqual(["QUORATE_DECODE_FAILED"]);
  expect(client.isClosed).toBe(true);
});

test("clients that do not greet, or fall silent, are cut off", async () => {
  cluster = await Cluster.start({ handshakeMs: 1000, silenceMs: 5000 });
  const [mute, silent] = [
    await RawClient.open(cluster, { greets: false }),
    await RawClient.open(cluster),
  ];
  await cluster.clock.run(1500);
  expect([mute.isClosed, silent.isClosed]).toEqual([true, false]);
  await cluster.clock.run(5000);
  expect(silent.isClosed).toBe(true);
});

test("a watch whose query cannot be read fails alone, and keeps no place", async () => {
  cluster = await Cluster.start({ maxWatches: 1 });
  const client = await RawClient.open(cluster);
  client.send({ type: "watch", call: Uint8Array.of(0), minIndex: 0 });
  await cluster.clock.run(10);
  client.send(watch);
  await cluster.clock.run(10);
  expect([client.codes, client.responses]).toEqual([["QUORATE_INPUT_INVALID/malformedBytes"], 2]);
});
