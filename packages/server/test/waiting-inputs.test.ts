// A few bytes of a request can become a large input, which a waiting query or a watch would keep.

import { fullCodeOf } from "@quorate/contracts";
import { decodeResult, encodeCall } from "@quorate/state/protocol";
import { afterEach, expect, test } from "vitest";
import { RequestHandler } from "../src/node/request-handler.ts";
import { Cluster } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

/** 20 kB that take more than 1 MB of heap. */
const large = encodeCall({
  path: "counters.get",
  input: Array.from({ length: 20_000 }, () => ({})),
});
const small = encodeCall({ path: "counters.get", input: "hits" });

async function leaderHandler(): Promise<RequestHandler> {
  cluster = await Cluster.start();
  return new RequestHandler(cluster.member(cluster.leader).node, () => undefined, {
    clock: cluster.clock,
    onDefect: () => {},
  });
}

function endOf(bytes: Uint8Array): string | undefined {
  try {
    return decodeResult(bytes).type;
  } catch (error) {
    return fullCodeOf(error);
  }
}

test("watches with large inputs are limited in total, and leave room for small ones", async () => {
  const handler = await leaderHandler();
  const watch = async (call: Uint8Array) => {
    const { promise, resolve } = Promise.withResolvers<Uint8Array>();
    const watcher = { isReady: () => true, onResult: resolve, onEnd: resolve };
    const opened = handler.watch({ call, minIndex: 0 }, watcher);
    return { opened, end: endOf(await promise) };
  };
  const watches = await cluster.settle(Promise.all(Array.from({ length: 20 }, () => watch(large))));
  expect(watches.at(-1)?.end).toBe("QUORATE_BUSY");
  expect((await cluster.settle(watch(small))).end).toBe("ok");
  for (const { opened } of watches) opened.end();
  expect((await cluster.settle(watch(large))).end).toBe("ok");
  handler.watches.close();
});

test("queries that wait with large inputs are limited in total", async () => {
  const handler = await leaderHandler();
  const query = (minIndex: number) => {
    const bounds = { minIndex, maxAgeMs: 60_000, timeoutMs: 100 };
    const conditions = { consistency: "stale", forward: false, ...bounds } as const;
    return handler.handle({ type: "query", call: large, conditions }).then(endOf);
  };
  const ends = await cluster.settle(Promise.all(Array.from({ length: 20 }, () => query(1e9))));
  expect([ends[0], ends.at(-1)]).toEqual(["QUORATE_MEMBER_BEHIND/minIndex", "QUORATE_BUSY"]);
  expect(await cluster.settle(query(0))).toBe("ok");
});
