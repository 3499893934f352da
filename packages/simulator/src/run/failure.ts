// The error of a failed run. Its message has the violated property, the latest events, the state of
// each node, and a call that repeats the run.

import type { TimedAction } from "../faults/action.ts";
import type { Settings } from "../options/options.ts";
import type { HistoryEvent } from "../workload/history.ts";
import { scenarioText } from "./scenario.ts";

/** The error with which a simulation rejects if a property is violated. */
export class SimulationFailure extends Error {
  override readonly name = "SimulationFailure";
  readonly code = "QUORATE_SIMULATION_FAILED";
  readonly seed: number;
  /** The name of the property, for example `election safety`. */
  readonly property: string;
  /** The description of the violation, without the trace and the instructions in `message`. */
  readonly finding: string;
  /** Virtual time of the violation in ms. */
  readonly atMs: number;
  /** All settings of the run. */
  readonly settings: Settings;
  /** The latest events, oldest first. */
  readonly trace: readonly string[];
  /** The operations of the clients so far, on the latest cluster id that they reached. */
  readonly history: readonly HistoryEvent[];
  /** The faults that were injected so far, as a script for another run. */
  readonly script: readonly TimedAction[];
  /** A smaller run that violates the same property. Undefined if the run was not shrunk. */
  readonly shrunk: Settings | undefined;
  readonly #details: FailureDetails;

  /** @internal */
  constructor(details: FailureDetails) {
    super(describeFailure(details), details.cause === undefined ? {} : { cause: details.cause });
    this.seed = details.settings.seed;
    this.property = details.property;
    this.finding = details.finding;
    this.atMs = details.atMs;
    this.settings = details.settings;
    this.trace = details.trace;
    this.history = details.history;
    this.script = details.script;
    this.shrunk = details.shrunk;
    this.#details = details;
  }

  /**
   * Returns a copy of this failure with a smaller run.
   *
   * @internal
   */
  withShrunk(settings: Settings): SimulationFailure {
    return new SimulationFailure({ ...this.#details, shrunk: settings });
  }
}

type FailureDetails = Omit<SimulationFailure, keyof Error | "code" | "seed" | "withShrunk"> & {
  /** A description of each node. */
  readonly nodes: readonly string[];
  /** Names of the builds in the cluster. */
  readonly builds: readonly string[];
  readonly isApplication?: boolean;
  /** The error of the user's check. */
  readonly cause?: unknown;
};

function describeFailure(details: FailureDetails): string {
  const { property, finding, atMs, settings, trace, nodes, builds, shrunk } = details;
  const paragraphs = [
    `${property} does not hold after ${atMs.toFixed(3)} ms (seed ${settings.seed}): ${finding}`,
    ["The latest events:", ...trace.slice(-25)].join("\n"),
    ["The nodes:", ...nodes].join("\n"),
    details.isApplication
      ? `The same run again: simulateApplication with the same options and seed: ${settings.seed}`
      : `The same run again:\n${describeSettings(settings, builds)}`,
  ];
  if (shrunk !== undefined) {
    paragraphs.push(
      `A smaller run with the same failure, as a test:\n${describeSettings(shrunk, builds)}`,
      `As a file for quorate-simulate --script FILE:\n${scenarioText(shrunk)}`,
    );
  }
  return paragraphs.join("\n\n");
}

/** Formats a call of `simulate` that repeats the run. Names the builds if there are several. */
function describeSettings(settings: Settings, builds: readonly string[]): string {
  const faults = Object.fromEntries(
    Object.entries(settings.faults).filter(([, strength]) => strength > 0),
  );
  const fields = Object.entries({ ...settings, faults }).map(([name, value]) =>
    describeField(name, value),
  );
  const mixed = builds.length > 1 ? [`  builds, // ${builds.join(", ")}`] : [];
  const lines = ["await simulate({", ...fields, ...mixed, "  stateMachine,", "  workload,", "});"];
  return lines.join("\n");
}

/** Formats an option as one line of source code. A script gets one line for each action. */
function describeField(name: string, value: unknown): string {
  if (name !== "script" || !Array.isArray(value)) return `  ${name}: ${inSource(value)},`;
  return [`  script: [`, ...value.map((action) => `    ${inSource(action)},`), `  ],`].join("\n");
}

function inSource(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inSource).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${inSource(field)}`);
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}
