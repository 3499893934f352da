// `GET /metrics` has the same format as the output of the Prometheus library.

import { Registry } from "@prometheus-io/client";
import type { MetricValues } from "@quorate/raft";
import { expect, test } from "vitest";
import { metricsText } from "../../src/http/routes/metrics.ts";

test("escapes text, and writes infinite numbers and the series of a histogram", async () => {
  const odd = 'a "quote", a \\ and\na new line';
  const gauges = [1.5, Infinity, -Infinity].map((value) => ({ labels: { odd, n: "1" }, value }));
  const bucket = { metricName: "wait_bucket", labels: { le: "+Inf" }, value: 3 };
  const metrics: readonly MetricValues[] = [
    { name: "level", help: odd, type: "gauge", values: gauges },
    { name: "unused_total", help: "Nothing", type: "counter", values: [] },
    { name: "wait", help: "Waits", type: "histogram", values: [bucket] },
  ];
  const registry = new Registry();
  for (const metric of metrics) registry.registerMetric({ ...metric, get: () => metric } as never);
  expect(metricsText(metrics)).toBe(await registry.metrics());
});
