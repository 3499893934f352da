// A node reports the end of a condition only when its cause is gone.

import type { NodeEvent } from "@quorate/raft";
import { expect, test } from "vitest";
import { Cluster, counters } from "./support/state-cluster.ts";

test("the warning of an expiring certificate ends with its renewal, not its expiry", async () => {
  const code = "QUORATE_CERTIFICATE_EXPIRING";
  const ended: string[] = [];
  const onEvent = (event: NodeEvent) => event.type === "conditionEnded" && ended.push(event.code);
  const cluster = new Cluster();
  await using node = await cluster.start("a", counters, { onEvent, members: { a: "a" } });
  const certificate = { fingerprint: "00", issuer: "ca", authorities: [] };
  const load = (validUntilMs: number) =>
    node.monitor.onEvent({ type: "certificateLoaded", ...certificate, validUntilMs });
  load(node.monitor.wallClock() + 3000);
  node.reportCondition({ code, detail: "expires soon", until: "certificateLoaded" });

  await cluster.clock.run(10_000);
  expect(ended).toEqual([]);

  load(node.monitor.wallClock() + 90 * 86_400_000);
  await cluster.clock.run(2000);
  expect(ended).toEqual([code]);
});
