// Requests of the page to its worker, and the answers: plain data, because it crosses threads.

import type {
  NodeView,
  Settings,
  SimulationOptions,
  SimulationResult,
  TimedAction,
} from "@quorate/simulator";

/** The options that a link or the form can set. State machine and workload are fixed in the worker. */
export type RunOptions = Omit<
  SimulationOptions<never, unknown, unknown>,
  "stateMachine" | "workload" | "onStep"
>;

/** One line of the story. */
export type Line = {
  /** `heartbeat`: a routine message; `role`: a change of role or term; `log`: a change of log, commit index or state. */
  readonly kind: "message" | "heartbeat" | "client" | "fault" | "node" | "role" | "log" | "broken";
  readonly text: string;
};

/** A step as the page shows it. */
export type ShownStep = {
  /** Virtual time in ms. */
  readonly atMs: number;
  readonly lines: readonly Line[];
  /** The messages that arrive. */
  readonly arrows: readonly { readonly from: string; readonly to: string }[];
  readonly nodes: readonly NodeView[];
};

type Figures = "simulatedMs" | "recoveryMs" | "traceHash" | "committed" | "operations";

/** How a run ended: every property held, or one is broken. */
export type Outcome =
  | ({ readonly type: "held" } & Pick<SimulationResult, Figures>)
  | {
      readonly type: "broken";
      readonly property: string;
      readonly finding: string;
      readonly atMs: number;
    };

/** A run that was played to its end. */
export type FinishedRun = {
  readonly outcome: Outcome;
  /** Everything that decided it. */
  readonly settings: Settings;
  /** The injected faults with their times. */
  readonly script: readonly TimedAction[];
  readonly steps: readonly ShownStep[];
  /** Steps before the first of `steps`, which were too many to keep. */
  readonly forgotten: number;
};

export type WorkerReport =
  | { readonly type: "running"; readonly atMs: number }
  | { readonly type: "finished"; readonly run: FinishedRun }
  /** A link, or what was chosen, cannot be run. */
  | { readonly type: "refused"; readonly message: string };
