// The public API of `@quorate/linearizability`.

export { checkHistory, type CheckDetails, type CheckOptions, type CheckResult } from "./check.ts";
export type { Counterexample, NamedOperation, OrderStep } from "./counterexample.ts";
export { describeCounterexample } from "./describe.ts";
export { HistoryError } from "./history.ts";
export type { Action, HistoryEvent, HistoryKey, Operation, Completion } from "./history.ts";
export { drawCounterexample } from "./html.ts";
export type { Json } from "./json.ts";
export type { Hints, Model } from "./model.ts";
export { counter } from "./models/counter.ts";
export { lock, type LockState } from "./models/lock.ts";
export { register } from "./models/register.ts";
export { stringMap } from "./models/string-map.ts";
export { parseHistory, type ParseOptions } from "./parse.ts";
