// Lists and watches that outlive their cluster.

import type { CliIo } from "@quorate/cli/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";
import { MemoryCluster } from "../support/memory-cluster.ts";
import { oneNode, run } from "../support/run.ts";

const openStreamKind = 8;

test("a list does not continue with a page of the next cluster", async () => {
  const { service: lost, nodes } = oneNode();
  const next = new FakeService();
  next.status = { clusterId: "00000000000000aa" };
  const first = [lost];
  const fetch: CliIo["fetch"] = async (url, init) =>
    (first.pop() ?? next).handle(new Request(url, init));
  const body = { value: "x".repeat(600_000) };
  for (const key of ["a", "b", "c"]) {
    await lost.request("PUT", `/v1/registers/${key}`, { body });
  }
  const { exitCode, stderr } = await run(["register", "list"], nodes, { fetch });
  expect(exitCode).toBe(5);
  expect(stderr).toContain("QUORATE_CLUSTER_CHANGED");
});

test.each([
  ["counter watch", ["counter", "watch"]],
  ["lock", ["lock", "x", "--", process.execPath, "-e", "setInterval(() => {}, 1000)"]],
])("%s ends with 5 when its cluster is replaced", async (_, argv) => {
  await using lost = await MemoryCluster.start(1);
  await using next = await MemoryCluster.start(1);
  await Promise.all([lost.leader(), next.leader()]);
  let present = lost;
  let isWatching = false;
  const fetch: CliIo["fetch"] = async (url, init) => {
    const response = await present.fetch(url, init);
    const [kind] = init.body instanceof Uint8Array ? init.body : [];
    isWatching ||= kind === openStreamKind;
    return response;
  };
  const printed = Promise.withResolvers<string>();
  const running = run(
    argv,
    {},
    { fetch, stdout: printed.resolve, env: { QUORATE_ENDPOINTS: "n1.test" } },
  );
  await eventually("a watch", async () => isWatching || undefined);
  await lost.request("n1", "POST", "/v1/counters/hits/increments");
  // A watch without any response has no cluster yet, and would rightly follow the next one.
  if (argv[0] === "counter") await printed.promise;
  present = next;
  await lost.stopNode("n1");
  const { exitCode, stderr } = await running;
  expect(exitCode).toBe(5);
  expect(stderr).toContain("QUORATE_CLUSTER_CHANGED");
});
