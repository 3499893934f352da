// `GET /metrics` serves node and process metrics in the Prometheus text format.
//
// We don't use the Prometheus client library because it's CommonJS and breaks when bundled as an ES
// module.

import { getHeapStatistics } from "node:v8";
import { type MetricTable, metricsOf, type MetricValues } from "@quorate/raft";
import { Hono } from "hono";
import { builtIn } from "../middleware/roles.ts";
import type { Service } from "../service.ts";

const processMetrics: MetricTable = {
  process_cpu_seconds_total: [
    "Total user and system CPU time, in seconds",
    () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  ],
  process_resident_memory_bytes: ["Resident memory size, in bytes", residentBytes],
  process_start_time_seconds: [
    "Process start time, in seconds since the Unix epoch",
    () => performance.timeOrigin / 1000,
  ],
  nodejs_heap_size_used_bytes: [
    "JavaScript heap in use, in bytes",
    () => getHeapStatistics().used_heap_size,
  ],
};

const headers = {
  "content-type": "text/plain; version=0.0.4; charset=utf-8",
  "cache-control": "no-store",
};

export function metricsRoutes(service: Service): Hono {
  return new Hono().get(
    "/metrics",
    builtIn("monitor", "Get Prometheus metrics", "text/plain"),
    (c) => c.body(scrapeMetrics(service), 200, headers),
  );
}

export function scrapeMetrics({ node, feed, metrics }: Service): string {
  const ofFeed: MetricTable = {
    quorate_events_dropped_total: [
      "Total number of events missed by /v1/events readers",
      () => feed.dropped,
    ],
  };
  return metricsText(metricsOf(node, { ...processMetrics, ...ofFeed, ...metrics }));
}

export function metricsText(metrics: readonly MetricValues[]): string {
  return metrics.map((metric) => `${linesOf(metric).join("\n")}\n`).join("\n");
}

function linesOf({ name, help, type, values }: MetricValues): readonly string[] {
  const samples = values.map(({ metricName = name, labels, value }) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}=${quoted(text)}`);
    return `${metricName}{${pairs.join(",")}} ${numberText(value)}`;
  });
  return [`# HELP ${name} ${escaped(help)}`, `# TYPE ${name} ${type}`, ...samples];
}

function numberText(value: number): string {
  if (value === Infinity) return "+Inf";
  return value === -Infinity ? "-Inf" : String(value);
}

function quoted(text: string): string {
  return `"${escaped(text).replaceAll('"', '\\"')}"`;
}

function escaped(text: string): string {
  return text.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
}

/**
 * On Linux, reading the RSS opens a file, which fails if the process has run out of file
 * descriptors. Return undefined in that case so that the other metrics are still reported.
 */
function residentBytes(): number | undefined {
  try {
    return process.memoryUsage.rss();
  } catch {
    return undefined;
  }
}
