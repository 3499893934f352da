// The messages between the page and its worker. They are plain data, because they cross threads.

import type {
  NodeView,
  Settings,
  SimulationOptions,
  SimulationResult,
  TimedAction,
} from "@quorate/simulator";

/**
 * The options that a link or the form can set. State machine and workload are fixed in the worker.
 */
export type RunOptions = Omit<
  SimulationOptions<never, unknown, unknown>,
  "stateMachine" | "workload" | "onStep"
>;

/** One line of the event log. */
export type Line = {
  /**
   * Selects the symbol of the line, and whether stepping stops at it.
   *
   * - `node`: a node starts, stops or pauses.
   * - `role`: a node changes its role.
   * - `log`: any other change in a node, such as its term, vote, log or commit index.
   * - `broken`: a property is violated.
   */
  readonly kind: "message" | "heartbeat" | "client" | "fault" | "node" | "role" | "log" | "broken";
  readonly text: string;
};

/** A step as the page shows it. */
export type ShownStep = {
  /** Virtual time in ms. */
  readonly atMs: number;
  readonly lines: readonly Line[];
  /** The messages that arrive in this step. */
  readonly arrows: readonly { readonly from: string; readonly to: string }[];
  readonly nodes: readonly NodeView[];
};

type Figures = "simulatedMs" | "recoveryMs" | "traceHash" | "committed" | "operations";

/** The result of a run: either every property held, or a property was violated. */
export type Ending =
  | ({ readonly type: "held" } & Pick<SimulationResult, Figures>)
  | {
      readonly type: "broken";
      readonly property: string;
      readonly finding: string;
      readonly atMs: number;
    };

/** A simulation that has run to its end. */
export type FinishedRun = {
  readonly ending: Ending;
  /** The complete settings of the run, including those that the seed chose. */
  readonly settings: Settings;
  /** The injected faults with their times. */
  readonly script: readonly TimedAction[];
  readonly steps: readonly ShownStep[];
  /** The number of steps that were dropped before the first of `steps`, to limit the memory. */
  readonly forgotten: number;
};

export type WorkerReport =
  | { readonly type: "running"; readonly atMs: number }
  | { readonly type: "finished"; readonly run: FinishedRun }
  /** The link or the options are invalid, or the worker failed. */
  | { readonly type: "rejected"; readonly message: string };
