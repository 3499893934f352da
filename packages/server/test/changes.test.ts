// The change feed of clients over TCP and HTTP, while members fail.

import { afterEach, describe, expect, test } from "vitest";
import { Cluster, hit, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

describe.each<Wire>(["tcp", "http"])("over %s", (wire) => {
  test("a feed continues at another node without a gap or a repetition", async () => {
    cluster = await Cluster.start();
    const first = cluster.leader;
    const writer = cluster.connect(wire);
    const reader = cluster.connect(wire, [first, ...cluster.followers]);
    const values: unknown[] = [];
    const reading = (async () => {
      for await (const { writes } of reader.changes.counters.counters()) {
        values.push(...writes.map(({ value }) => value));
        if (values.length === 6) break;
      }
    })();
    await cluster.clock.run(100);
    for (let count = 1; count <= 6; count += 1) {
      await cluster.settle(writer.call.counters.add(hit));
      if (count === 3) await cluster.kill(first);
    }
    await cluster.settle(reading);
    expect(values).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test("a cursor from before a restore is rejected", async () => {
    cluster = await Cluster.start();
    await cluster.settle(cluster.connect(wire).call.counters.add(hit));
    const copy = await cluster.settle(cluster.connect(wire).changes.counters.counters().next());
    await cluster.restore(cluster.backUp(cluster.leader));
    const feed = cluster
      .connect(wire, ["a"])
      .changes.counters.counters({ after: copy.value.cursor });
    const expired = { code: "QUORATE_CURSOR_EXPIRED" };
    await expect(cluster.settle(feed.next())).rejects.toMatchObject(expired);
  });
});
