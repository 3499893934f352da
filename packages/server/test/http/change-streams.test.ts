// How much of a node's time its change feeds use when they're sent as server-sent events.

import { afterEach, beforeEach, expect, test } from "vitest";
import { ChangeStreams, type ChangesView } from "../../src/http/streams/change-streams.ts";
import { OpenWatches } from "../../src/node/watches.ts";
import { Cluster, hit, longNames } from "../support/cluster.ts";

let cluster: Cluster;
let streams: ChangeStreams;

beforeEach(async () => {
  cluster = await Cluster.start();
  const { clock } = cluster;
  const { node } = cluster.member(cluster.leader);
  const watches = new OpenWatches({ node: node.raft, machine: node.machine, clock });
  streams = new ChangeStreams({ node, watches, clock, maxStreams: 100, onDefect: () => {} });
});
afterEach(() => cluster.close());

const add = (input: typeof hit) =>
  cluster.settle(cluster.member(cluster.leader).node.call.counters.add(input));

/** Opens a feed, and keeps appending what it sends to `text`. */
function follow(view: ChangesView) {
  const feed = { text: "", stop: new AbortController() };
  const write = (text: string): void => {
    feed.text += text;
  };
  streams
    .open("counters.counters", view)
    .then((body) => body.pipeThrough(new TextDecoderStream() as TransformStream))
    .then((texts) => texts.pipeTo(new WritableStream({ write }), { signal: feed.stop.signal }))
    .catch(() => {});
  return feed;
}

/** Opens 20 feeds, each of which takes 20 ms to format its copy of the table. */
async function slowCopies() {
  for (const input of longNames(20)) await add(input);
  const work = { totalMs: 0 };
  const membersOf = (value: unknown) => {
    cluster.clock.skip(1);
    work.totalMs += 1;
    return { value };
  };
  return { work, feeds: Array.from({ length: 20 }, () => follow({ membersOf })) };
}

test("readers that are catching up get a quarter of the node's time", async () => {
  const { work, feeds } = await slowCopies();
  await cluster.clock.run(800);
  expect(work.totalMs).toBeLessThanOrEqual(220);
  await cluster.clock.run(1000);
  expect(feeds.filter(({ text }) => text.includes("beginsCopy"))).toHaveLength(20);
});

test("a reader with small pages doesn't wait for them", async () => {
  const live = follow({ prefix: "hits", membersOf: (value) => ({ value }) });
  const { work } = await slowCopies();
  await cluster.clock.run(100);
  await add(hit);
  await cluster.clock.run(100);
  expect(live.text).toContain('{"key":"hits","value":1}');
  expect(work.totalMs).toBeLessThan(200);
});

test("a page isn't formatted once its reader has left", async () => {
  const { work, feeds } = await slowCopies();
  await cluster.clock.run(100);
  for (const { stop } of feeds) stop.abort();
  await cluster.clock.run(2000);
  expect(work.totalMs).toBeLessThanOrEqual(60);
});

test("a value that can't be sent ends the feed after the page's earlier events", async () => {
  const copy = follow({ membersOf: () => ({}) });
  await cluster.clock.run(100);
  const after = /^id: (.*)$/m.exec(copy.text)?.[1];
  for (let count = 0; count < 3; count += 1) await add(hit);
  const feed = follow({ after, membersOf: (value) => ({ value: value === 2 ? 2n : value }) });
  await cluster.clock.run(100);
  expect(feed.text.match(/"value":\d|event: problem/g)).toEqual(['"value":1', "event: problem"]);
});
