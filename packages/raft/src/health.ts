// The health and the metrics of a node. This entry point does not load the driver.

export { healthOf } from "./monitor/health.ts";
export { metricsOf, registerMetrics } from "./monitor/metrics.ts";
