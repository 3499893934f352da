// Commands that ask each node wait when the rate limit of their token is reached.

import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { earlyProblem, VirtualCluster } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

test.each([
  ["status", "/v1/status"],
  ["doctor", "/v1/status/members/n1/diagnostics"],
  ["snapshot take", "/v1/cluster/snapshot"],
])("%s retries a rate-limited request for %s", async (command, path) => {
  await using cluster = new VirtualCluster();
  await cluster.startEmpty("n1", {
    snapshots: { store: memorySnapshotStore(memoryDisk()) },
    members: { n1: { http: "http://n1.test" } },
  });
  await cluster.clock.run(1000);
  const limited = new Set([path]);
  const fetch = async (url: string, init?: RequestInit): Promise<Response> =>
    limited.delete(new URL(url).pathname)
      ? earlyProblem("QUORATE_RATE_LIMITED", "The limit is reached.")
      : cluster.settle(Promise.resolve(cluster.service("n1").handle(new Request(url, init))));
  const result = await run([...command.split(" "), "--endpoints", "n1.test"], {}, { fetch });
  expect(result).toMatchObject({ exitCode: 0, stderr: "" });
  expect(limited.size).toBe(0);
});
