// Tests that `status` works through a forwarded port when DNS lookups of the nodes' advertised
// names hang.

import { Resolver } from "node:dns/promises";
import { MemoryCluster } from "@quorate/server/fixtures";
import { expect, onTestFinished, test, vi } from "vitest";
import { run } from "../support/run.ts";

function ignoreQueries(): void {
  const cancellers = new Map<unknown, (error: Error) => void>();
  vi.spyOn(Resolver.prototype, "resolve4").mockImplementation(function (this: unknown) {
    return new Promise((_resolve, reject) => cancellers.set(this, reject));
  });
  vi.spyOn(Resolver.prototype, "cancel").mockImplementation(function (this: unknown) {
    cancellers.get(this)?.(new Error("cancelled"));
  });
  onTestFinished(() => void vi.restoreAllMocks());
}

test("every node's status is relayed without a system lookup of its name", async () => {
  await using cluster = await MemoryCluster.start(3);
  await cluster.leader();
  ignoreQueries();
  const hosts = new Set<string>();
  vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
    init.signal?.throwIfAborted();
    hosts.add(new URL(url).hostname);
    return await cluster.fetch(url.replace("localhost:8101", "n1.test"), init);
  });
  onTestFinished(() => void vi.unstubAllGlobals());

  const argv = ["status", "-o", "json", "--endpoints", "localhost:8101"];
  const { stdout } = await run(argv, {}, { fetch: undefined as never });

  const statuses = cluster.ids.map((id) => ({ status: { id } }));
  expect(JSON.parse(stdout).nodes).toMatchObject(statuses);
  expect([...hosts]).toEqual(["localhost"]);
});
