// Errors and metrics call a node by its name, as its log does, and not by its random id.

import { expect, onTestFinished, test } from "vitest";
import { defineState, start, type StateNode } from "../src/index.ts";

const echo = defineState({ tables: {}, commands: { set: () => 1 }, queries: { get: () => 1 } });
const options = { state: { echo }, data: ":memory:", name: "web-1" };

test.for<(node: StateNode<typeof options.state>) => Promise<unknown>>([
  (node) => node.call.echo.set(),
  (node) => node.batch((plan) => [plan.echo.set()]),
  (node) => node.read.echo.get(),
  (node) => node.ready(),
])("the error of %s has the name of the node", async (use) => {
  const node = await start(options);
  await node.close();

  await expect(use(node)).rejects.toThrow('"web-1" was closed');
});

test("a problem has the name in its text, and the id in its fields", async () => {
  const node = await start({ ...options, admin: 0 });
  onTestFinished(() => node.close());

  const headers = { "raft-min-index": "99" };
  const response = await fetch(`${node.adminUrl}/v1/read/echo/get?max_wait_ms=1`, { headers });

  const detail = expect.stringContaining("web-1");
  expect(await response.json()).toMatchObject({ detail, node: node.id });
});

test("a metric has the name of its node beside the id", async () => {
  await using node = await start({ ...options, admin: 0 });

  const response = await fetch(`${node.adminUrl}/metrics`);

  expect(await response.text()).toContain(`node_id="${node.id}",node_name="web-1"`);
});
