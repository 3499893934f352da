// Everything that an instance of an application needs. Browsers import `quorate/client` instead.

export { healthOf, metricsOf, registerMetrics } from "@quorate/raft";
export type { Logger } from "@quorate/contracts";
export type { AdapterModule, StateNode } from "@quorate/node";
export type { NodeEvent } from "@quorate/raft";
export * from "./client.ts";
export type { AdminOptions, StartOptions, Stores } from "./options.ts";
export { start } from "./start.ts";
