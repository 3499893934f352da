// Everything that an instance of an application needs. Browsers import `quorate/client` instead.

export { healthOf, metricsOf, registerMetrics } from "@quorate/raft";
export type { AdapterModule, StateNode } from "@quorate/node";
export type { NodeEvent } from "@quorate/raft";
export * from "./client.ts";
export type { StartOptions, Stores } from "./options.ts";
export { start } from "./start.ts";
