// A separate entry point for health checks and metrics, which can be imported without loading the
// driver.

export { healthOf } from "./monitor/health.ts";
export { metricsOf, registerMetrics } from "./monitor/metrics.ts";
