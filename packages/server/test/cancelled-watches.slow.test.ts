// A cancelled watch gives up its place on the server, and a watch that can't get a place fails.

import { afterEach, describe, expect, test } from "vitest";
import { hashToken } from "../src/index.ts";
import { type Client, Cluster } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const kinds: Record<string, (client: Client) => AsyncIterableIterator<unknown>> = {
  watch: (client) => client.watch.counters.get("hits"),
  feed: (client) => client.changes.counters.counters(),
};

describe.each(["tcp", "http"] as const)("over %s", (wire) => {
  test.each(Object.entries(kinds))("a cancelled %s frees its place", async (_, open) => {
    const tokens = [{ name: "page", role: "admin", hash: hashToken("secret") }] as const;
    cluster = await Cluster.start({}, {}, { access: { tokens, limits: { maxWatches: 1 } } });
    const client = cluster.connect(wire, ["a"], { token: "secret", insecure: true });
    for (let visit = 0; visit < 3; visit += 1) {
      const iterator = open(client);
      expect(await cluster.settle(iterator.next())).toMatchObject({ done: false });
      const pending = iterator.next();
      await cluster.clock.run(100);
      await iterator.return?.();
      expect(await pending).toMatchObject({ done: true });
    }
  });
});

test.each([
  ["tcp", 3],
  ["http", 1024],
] as const)("over %s, a watch fails once all %i places are taken", async (wire, places) => {
  cluster = await Cluster.start({ maxWatches: 1 });
  const client = cluster.connect(wire);
  const first = () => client.watch.counters.get("hits").next();
  await cluster.settle(Promise.all(Array.from({ length: places }, first)));
  await expect(cluster.settle(first())).rejects.toMatchObject({ code: "QUORATE_BUSY" });
});
