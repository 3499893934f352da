// Everything an application needs to run a node. Browser code should import `quorate/client`
// instead.

export { healthOf, metricsOf, registerMetrics } from "@quorate/raft/health";
export { bridgeTransports } from "@quorate/raft/bridge";
export type { Archive, Logger } from "@quorate/contracts";
export type { AdapterModule, StateNode } from "@quorate/node";
export type { NodeEvent, NodeStores } from "@quorate/raft";
export * from "./client.ts";
export type { AdminOptions, StartOptions } from "./options.ts";
export { start } from "./start.ts";
