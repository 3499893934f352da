// The error thrown when a run fails. Its message includes the violated property, the most recent
// events, the state of each node, and code that reproduces the run.

import type { TimedAction } from "../faults/action.ts";
import type { Settings } from "../options/options.ts";
import type { HistoryEvent } from "../workload/history.ts";
import { scenarioText } from "./scenario.ts";

/** The error that a simulation rejects with when a property is violated. */
export class SimulationFailure extends Error {
  override readonly name = "SimulationFailure";
  readonly code = "QUORATE_SIMULATION_FAILED";
  readonly seed: number;
  /** The name of the violated property, for example `election safety`. */
  readonly property: string;
  /**
   * A description of the violation. Unlike `message`, it doesn't include the trace or the steps to
   * reproduce it.
   */
  readonly finding: string;
  /** The virtual time of the violation, in milliseconds. */
  readonly atMs: number;
  /** The complete settings for the run. */
  readonly settings: Settings;
  /** The most recent events, oldest first. */
  readonly trace: readonly string[];
  /**
   * The client operations up to the failure. If the cluster was replaced during the run, this only
   * covers the last cluster that clients reached.
   */
  readonly history: readonly HistoryEvent[];
  /** The faults injected up to the failure. Pass these as the `script` option to replay them. */
  readonly script: readonly TimedAction[];
  /**
   * Settings for a smaller run that violates the same property, or undefined if the run wasn't
   * shrunk.
   */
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
   * Returns a copy of this failure with `shrunk` set to the given settings.
   *
   * @internal
   */
  withShrunk(settings: Settings): SimulationFailure {
    return new SimulationFailure({ ...this.#details, shrunk: settings });
  }
}

type FailureDetails = Omit<SimulationFailure, keyof Error | "code" | "seed" | "withShrunk"> & {
  /** A human-readable summary of each node's state. */
  readonly nodes: readonly string[];
  /** The names of the builds running in the cluster. */
  readonly builds: readonly string[];
  readonly isApplication?: boolean;
  /** The error thrown by a user-supplied check, if any. */
  readonly cause?: unknown;
};

function describeFailure(details: FailureDetails): string {
  const { property, finding, atMs, settings, trace, nodes, builds, shrunk } = details;
  const paragraphs = [
    `${property} does not hold after ${atMs.toFixed(3)} ms (seed ${settings.seed}): ${finding}`,
    ["Most recent events:", ...trace.slice(-25)].join("\n"),
    ["Nodes:", ...nodes].join("\n"),
    details.isApplication
      ? "To reproduce this run, call `simulateApplication()` with the same options and " +
        `seed: ${settings.seed}`
      : `To reproduce this run:\n${describeSettings(settings, builds)}`,
  ];
  if (shrunk !== undefined) {
    paragraphs.push(
      "A smaller run that fails the same way, for use in a test:\n" +
        describeSettings(shrunk, builds),
      `Or save this to a file and run \`quorate-simulate --script FILE\`:\n${scenarioText(shrunk)}`,
    );
  }
  return paragraphs.join("\n\n");
}

/**
 * Generates a `simulate` call that reproduces the run. If the run used more than one build, their
 * names are listed in a comment.
 */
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

/**
 * Formats an option as a line of source code, or as one line per action in the case of a script.
 */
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
