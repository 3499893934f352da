// The values that `GET /metrics` reports for real nodes.

import { metricsOf } from "@quorate/raft";
import { expect, test, vi } from "vitest";
import { loadCertificate, scrape } from "../support/metrics.ts";
import { dropped, VirtualCluster } from "../support/virtual-cluster.ts";

test("the metrics have the values that the faults and delays of the test cause", async () => {
  await using cluster = await VirtualCluster.start();
  loadCertificate(cluster, 90);
  await cluster.write();
  const before = await scrape(cluster);
  cluster.loses = ({ to }) => to === "n3";
  await cluster.write();
  await cluster.get("n1", "/v1/registers/key?consistency=stale");
  cluster.report("n1", dropped);
  const after = await scrape(cluster);
  const key = (name: string, labels = "") =>
    `quorate_${name}{raft_cluster="test",node_id="n1",node_name="n1"${labels}}`;
  const value = (name: string, labels?: string) => after.get(key(name, labels)) ?? Number.NaN;
  const growth = (name: string, labels?: string) =>
    value(name, labels) - (before.get(key(name, labels)) ?? 0);
  const mean = (name: string, labels?: string) =>
    value(`${name}_sum`, labels) / value(`${name}_count`, labels);
  expect(mean("fsync_duration_seconds")).toBeCloseTo(0.002, 6);
  expect(mean("peer_round_trip_seconds", ',peer="n2"')).toBeCloseTo(0.002, 6);
  expect(growth("operation_duration_seconds_bucket", ',operation="write",le="0.0025"')).toBe(0);
  expect(growth("operation_duration_seconds_bucket", ',operation="write",le="0.005"')).toBe(1);
  expect(growth("operation_duration_seconds_count", ',operation="stale"')).toBe(1);
  expect([
    growth("commit_index"),
    growth("batch_entries_sum"),
    value("peer_lag_entries", ',peer="n3"'),
  ]).toEqual([1, 1, 1]);
  expect([value("messages_dropped_total", ',reason="queueFull"'), value("sessions")]).toEqual([
    7, 1,
  ]);
  expect(value("certificate_remaining_days", ',use="peer"')).toBeCloseTo(90, 2);
  const embedded = metricsOf(cluster.service("n1").node).find(
    ({ name }) => name === "quorate_term",
  );
  expect(embedded?.values).toMatchObject([{ value: value("term") }]);
});

test("the leader counts the runs and the effect bytes of each command", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.write("a", "x".repeat(1000));
  await cluster.write("b", "x".repeat(2000));
  const valuesOf = (id: string, metric: string) =>
    metricsOf(cluster.service(id).node).find(({ name }) => name === metric)?.values;
  const labels = { command: "registers.set" };
  const value = expect.toSatisfy((bytes: number) => bytes > 3000 && bytes < 3300);
  expect(valuesOf("n1", "quorate_command_runs_total")).toMatchObject([{ labels, value: 2 }]);
  expect(valuesOf("n1", "quorate_effect_bytes_total")).toMatchObject([{ labels, value }]);
  expect(valuesOf("n2", "quorate_effect_bytes_total")).toEqual([]);
});

test("without a free file descriptor, only the resident memory is missing", async () => {
  await using cluster = await VirtualCluster.start();
  using memoryUsage = vi.spyOn(process, "memoryUsage").mockImplementation(() => {
    throw Object.assign(new Error("too many open files"), { code: "EMFILE" });
  });
  Object.assign(memoryUsage, { rss: memoryUsage });

  const { text } = await cluster.get("n1", "/metrics");

  expect(text).toMatch(/^nodejs_heap_size_used_bytes/m);
  expect(text).not.toMatch(/^process_resident_memory_bytes/m);
});
