// The error of a failed run: the violated property, the reason, the last events, and the call that reproduces the run.

import type { Violation } from "./checkers/inspector.ts";
import type { TimedAction } from "./faults/action.ts";
import { describeSettings, type Settings } from "./options.ts";
import { PLAYGROUND_URL, scenarioText } from "./scenario.ts";
import type { HistoryEvent } from "./workload/history.ts";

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
  /** The operations of the clients until then. */
  readonly history: readonly HistoryEvent[];

  /** The injected faults until then, as a script for another run. */
  readonly script: readonly TimedAction[];
  /** A smaller run that violates the same property; undefined if none was searched for. */
  readonly shrunk: Settings | undefined;
  readonly #facts: FailureFacts;

  constructor(facts: FailureFacts) {
    const { violation, atMs, settings, trace, nodes } = facts;
    super(
      [
        `${violation.property} does not hold after ${atMs.toFixed(3)} ms (seed ${settings.seed}): ${violation.message}`,
        "",
        "The latest events:",
        ...trace.slice(-25),
        "",
        "The nodes:",
        ...nodes,
        "",
        "The same run again:",
        describeSettings(settings, facts.builds),
        ...describeShrunk(facts),
      ].join("\n"),
    );
    this.seed = settings.seed;
    this.property = violation.property;
    this.finding = violation.message;
    this.atMs = atMs;
    this.settings = settings;
    this.trace = trace;
    this.history = facts.history;
    this.script = facts.script;
    this.shrunk = facts.shrunk?.settings;
    this.#facts = facts;
  }

  /** Returns this failure with a smaller run that reproduces it, and a link to the playground if that can run it. */
  withShrunk(settings: Settings, link: string | undefined): SimulationFailure {
    return new SimulationFailure({ ...this.#facts, shrunk: { settings, link } });
  }
}

type FailureFacts = {
  readonly violation: Violation;
  readonly atMs: number;
  readonly settings: Settings;
  readonly script: readonly TimedAction[];
  readonly trace: readonly string[];
  readonly history: readonly HistoryEvent[];
  readonly nodes: readonly string[];
  /** Names of the builds in the cluster. */
  readonly builds: readonly string[];
  readonly shrunk?: { readonly settings: Settings; readonly link: string | undefined };
};

/** Printed with links to the default address, which is on the local machine. */
const whereToServe =
  "(served by `pnpm --filter @quorate/playground dev` in Quorate's repository; the option playgroundUrl names another place)";

function describeShrunk({ shrunk, builds }: FailureFacts): readonly string[] {
  if (shrunk === undefined) return [];
  const { settings, link } = shrunk;
  return [
    "",
    "A smaller run that fails alike, as a test:",
    describeSettings(settings, builds),
    "",
    "as a file for quorate-simulate --script FILE:",
    scenarioText(settings),
    ...(link === undefined ? [] : ["", "and as a link to the playground:", link]),
    ...(link?.startsWith(PLAYGROUND_URL) === true ? [whereToServe] : []),
  ];
}
