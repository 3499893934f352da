// Tests that health and metrics are available for a `RaftNode`, however it was started.

import { memoryLogStorage, VirtualClock } from "@quorate/memory";
import { expect, test } from "vitest";
import { healthOf, metricsOf, NodeMonitor, RaftNode, registerMetrics } from "../../src/index.ts";
import { word, WordList } from "../support/cluster.ts";

const logger = { debug() {}, info() {}, warn() {}, error() {} };

test.each([
  ["no monitoring options", {}],
  ["a logger", { logger }],
  ["only `onEvent`", { onEvent() {} }],
  ["its own monitor", { monitor: new NodeMonitor({ clock: new VirtualClock() }) }],
])("a node with %s reports its health and metrics", async (_name, options) => {
  const clock = new VirtualClock();
  const parts = { stateMachine: new WordList(), storage: memoryLogStorage(), clock };
  await using node = await RaftNode.start({ ...parts, ...options });
  await clock.settle(node.ready());
  await clock.settle(node.propose(word("x")));

  expect(healthOf(node)).toMatchObject({ members: [{ state: "ok" }], tolerates: 0 });
  const metrics = metricsOf(node);
  const hasLeader = metrics.find(({ name }) => name === "quorate_has_leader");
  expect(hasLeader?.values).toMatchObject([{ value: 1 }]);
  const registered: unknown[] = [];
  registerMetrics(node, { registerMetric: (metric) => registered.push(metric) });
  expect(registered).toHaveLength(metrics.length);
});

test.each([undefined, {}, { currentStatus() {} }])("%j isn't accepted as a node", (given) => {
  expect(() => healthOf(given as never)).toThrow(
    expect.objectContaining({ code: "QUORATE_ARGUMENT_INVALID" }),
  );
});
