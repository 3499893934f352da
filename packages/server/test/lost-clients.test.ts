// A command that waits in the queue of the leader does not outlive its client.

import { expect, onTestFinished, test, vi } from "vitest";
import { serve } from "../src/index.ts";
import { Cluster, hit } from "./support/cluster.ts";

async function start() {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const { node } = cluster.member(cluster.leader);
  const { layer } = node.machine;
  // Holds all requests back, as a full pipeline does.
  const pause = () => {
    const submit = vi.spyOn(layer, "submit").mockImplementation(() => {});
    return function resume() {
      const submissions = submit.mock.calls.flat();
      submit.mockRestore();
      expect(submissions).not.toEqual([]);
      for (const submission of submissions) layer.submit(submission);
    };
  };
  return { cluster, node, pause };
}

test.each(["tcp", "http"] as const)("a client that leaves over %s", async (wire) => {
  const { cluster, node, pause } = await start();
  const client = cluster.connect(wire, [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  const resume = pause();
  const adding = client.call.counters.add(hit, { timeoutMs: 50 });
  await expect(cluster.settle(adding)).rejects.toMatchObject({ outcome: "unknown" });

  for (const { cut } of cluster.connections) cut("the client has ended");
  await cluster.clock.run(10);
  resume();

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
});

test("a request to /v1/call that is aborted", async () => {
  const { cluster, node, pause } = await start();
  const service = await serve(node, { access: "open" });
  const leaving = new AbortController();
  const request = new Request("http://localhost/v1/call/counters/add", {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(hit),
    signal: leaving.signal,
  });
  const resume = pause();
  const response = service.handle(request);
  await cluster.clock.run(50);

  leaving.abort();
  resume();

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(1);
  expect(await (await response).json()).toMatchObject({ code: "QUORATE_ABORTED" });
});
