// `GET /metrics`: the metrics of the node and of its process in the text format of Prometheus.

import type { Registry } from "@prometheus-io/client";
import { type MetricTable, type MonitoredNode, registerMetrics } from "@quorate/node";
import { checkedRoute, type Route } from "./routes.ts";

/** The library's own process metrics are not used: they wake an idle process every 10 ms. */
const processMetrics: MetricTable = {
  process_cpu_seconds_total: [
    "CPU time, user and system",
    () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  ],
  process_resident_memory_bytes: ["Resident memory", () => process.memoryUsage.rss()],
  process_start_time_seconds: [
    "Start of the process since 1970",
    () => performance.timeOrigin / 1000,
  ],
  nodejs_heap_size_used_bytes: [
    "Memory of JavaScript objects",
    () => process.memoryUsage().heapUsed,
  ],
};

/** Returns the route. The library is loaded by the first request. */
export function metricsRoute(node: MonitoredNode, more: MetricTable): Route {
  let loading: Promise<Registry> | undefined;
  const load = async (): Promise<Registry> => {
    // Only the registry: loading the whole library would block a busy node for as long as an election timeout.
    // @ts-expect-error The file has no declarations of its own. The version of the library is pinned.
    const loaded = (await import("@prometheus-io/client/lib/registry.js")) as {
      default: typeof Registry;
    };
    const registry = new loaded.default();
    registerMetrics(node, registry, { ...processMetrics, ...more });
    return registry;
  };
  const operation = { summary: "Metrics for Prometheus", responses: { 200: "text/plain" } };
  return checkedRoute(["GET", "/metrics"], operation, async () => {
    const registry = await (loading ??= load());
    const headers = { "content-type": registry.contentType, "cache-control": "no-store" };
    return new Response(await registry.metrics(), { headers });
  });
}
