// Entry point for `@quorate/simulator`, which runs entire clusters deterministically in virtual
// time from a single seed.

export type { ApplicationFaultChoice, ApplicationFaults } from "./application/faults.ts";
export type {
  ApplicationOptions,
  NodeContext,
  NodeContextOf,
  ReleasesOptions,
  Settling,
} from "./application/options.ts";
export { type ApplicationResult, simulateApplication } from "./application/simulate-application.ts";
export { type Build, presentBuild, type SimulatedNode } from "./builds/build.ts";
export {
  type DeployFailure,
  type DeployOptions,
  type DeployResult,
  simulateDeploys,
} from "./deploys/simulate-deploys.ts";
export type { StepName as DeployStep } from "./deploys/steps.ts";
export { simulate } from "./simulate.ts";
export { SimulationFailure } from "./run/failure.ts";
export type { SimulationResult } from "./run/run.ts";
export type { ReachedCounters } from "./world/reached.ts";
export type { Settings, SimulationOptions, SnapshotSettings } from "./options/options.ts";
export type { Action, LinkName, TimedAction } from "./faults/action.ts";
export type { LastingDelay } from "./options/lasting-delay.ts";
export type { Stall } from "./options/stall.ts";
export { describeClasses, faultClasses } from "./faults/fault-classes.ts";
export type { CounterName, Counts, FaultClass } from "./faults/fault-classes.ts";
export { allFaults, faultKinds, noFaults } from "./faults/fault-options.ts";
export type { FaultChoice, FaultKind, FaultOptions } from "./faults/fault-options.ts";
export { type HistoryEvent, historyText } from "./workload/history.ts";
export {
  type RegisterOptions,
  type RegisterResult,
  Registers,
  registers,
} from "./workload/registers.ts";
export type {
  CommandOperation,
  Json,
  Operation,
  QueryOperation,
  Recorded,
  Retryable,
  Workload,
  WorkloadContext,
} from "./workload/operation.ts";
