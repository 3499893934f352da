// The error of a failed run: the violated property, the reason, the last events, and the call that reproduces the run.

import type { TimedAction } from "../faults/action.ts";
import type { Settings } from "../options/options.ts";
import { PLAYGROUND_URL, scenarioText } from "./scenario.ts";
import type { HistoryEvent } from "../workload/history.ts";

/** A property was violated. */
export class SimulationFailure extends Error {
  override readonly name = "SimulationFailure";
  readonly code = "QUORATE_SIMULATION_FAILED";
  readonly seed: number;
  /** The name of the property, for example `election safety`. */
  readonly property: string;
  /** The violation, without the instructions of `message`. */
  readonly finding: string;
  /** Virtual time of the violation in ms. */
  readonly atMs: number;
  /** All settings of the run. */
  readonly settings: Settings;
  /** The latest events, oldest first. */
  readonly trace: readonly string[];
  /** The operations of the clients until then, at the latest cluster that they reached. */
  readonly history: readonly HistoryEvent[];
  /** The injected faults until then, as a script for another run. */
  readonly script: readonly TimedAction[];
  /** A smaller run that violates the same property; undefined if none was searched for. */
  readonly shrunk: Settings | undefined;
  readonly #facts: FailureFacts;

  constructor(facts: FailureFacts) {
    super(describeFailure(facts), facts.cause === undefined ? {} : { cause: facts.cause });
    this.seed = facts.settings.seed;
    this.property = facts.property;
    this.finding = facts.finding;
    this.atMs = facts.atMs;
    this.settings = facts.settings;
    this.trace = facts.trace;
    this.history = facts.history;
    this.script = facts.script;
    this.shrunk = facts.shrunk;
    this.#facts = facts;
  }

  /** Returns this failure with a smaller run that reproduces it, and a link to the playground if that can run it. */
  withShrunk(settings: Settings, link: string | undefined): SimulationFailure {
    return new SimulationFailure({ ...this.#facts, shrunk: settings, link });
  }
}

type FailureFacts = Omit<SimulationFailure, keyof Error | "code" | "seed" | "withShrunk"> & {
  /** Each node in words. */
  readonly nodes: readonly string[];
  /** Names of the builds in the cluster. */
  readonly builds: readonly string[];
  readonly link?: string | undefined;
  readonly isApplication?: boolean;
  /** The error of the user's check. */
  readonly cause?: unknown;
};

/** Printed with links to the default address, which is on the local machine. */
const whereToServe =
  "\n(served by `pnpm --filter @quorate/playground dev` in Quorate's repository; the option playgroundUrl names another place)";

function describeFailure(facts: FailureFacts): string {
  const { property, finding, atMs, settings, trace, nodes, builds, shrunk, link } = facts;
  const paragraphs = [
    `${property} does not hold after ${atMs.toFixed(3)} ms (seed ${settings.seed}): ${finding}`,
    ["The latest events:", ...trace.slice(-25)].join("\n"),
    ["The nodes:", ...nodes].join("\n"),
    facts.isApplication
      ? `The same run again: simulateApplication with the same options and seed: ${settings.seed}`
      : `The same run again:\n${describeSettings(settings, builds)}`,
    shrunk && `A smaller run that fails alike, as a test:\n${describeSettings(shrunk, builds)}`,
    shrunk && `as a file for quorate-simulate --script FILE:\n${scenarioText(shrunk)}`,
    link &&
      `and as a link to the playground:\n${link}${link.startsWith(PLAYGROUND_URL) ? whereToServe : ""}`,
  ];
  return paragraphs.filter((paragraph) => paragraph !== undefined).join("\n\n");
}

/** Returns a call that reproduces the simulation, with the builds if there are several. */
function describeSettings(settings: Settings, builds: readonly string[]): string {
  const faults = Object.fromEntries(
    Object.entries(settings.faults).filter(([, strength]) => strength > 0),
  );
  const fields = Object.entries({ ...settings, faults }).map(([name, value]) =>
    describeField(name, value),
  );
  const mixed = builds.length > 1 ? [`  builds, // ${builds.join(", ")}`] : [];
  return ["await simulate({", ...fields, ...mixed, "  stateMachine,", "  workload,", "});"].join(
    "\n",
  );
}

/** Field by field; a script action by action. */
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
