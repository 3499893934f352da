// Defines how the specification in raft/ is compared with the Raft core.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Raft } from "@quorate/core";
import type { Comparison, Goals, Trace } from "../comparison.ts";
import { simulate } from "../quint.ts";
import { RealCluster } from "./real-cluster.ts";
import type { State } from "./trace.ts";
import { describeMessage, toMessage } from "./translate.ts";
import { expectedView } from "./view.ts";

export const FOLDER = join(import.meta.dirname, "../../../specification/raft");

export const raft: Comparison<State> = {
  simulation: {
    file: join(FOLDER, "runs.qnt"),
    invariants: [
      "electionSafety",
      "logMatching",
      "leaderCompleteness",
      "stateMachineSafety",
      "readsAreLinearizable",
      "lostDisksLoseNoCommit",
      "oneCluster",
      "promisesAreKept",
    ],
    seed: 1,
    runs: 10,
    steps: 200,
  },
  runStories,
  goals: readGoals(),
  start: (initial) => new RealCluster({ Raft }, initial),
  expected: expectedView,
  describeStep,
};

/**
 * Runs each story (a scripted run) in stories.qnt without any random faults, and returns one trace
 * per story.
 */
export function runStories(): { traces: Trace<State>[]; violated: readonly string[] } {
  // Quint takes several seconds to start, so chain all the stories into a single run.
  const oneRun = { init: "initStories", step: "stepStories", runs: 1, steps: 10_000 };
  const { traces, violated } = simulate<State>({ ...raft.simulation, ...oneRun });
  const byStory = Map.groupBy(traces.flat(), ({ story }) => story);
  const stories = [...byStory.values()];
  // A violation is always in the last story that ran, but `Simulated` expects that trace first.
  return { traces: violated.length > 0 ? stories.toReversed() : stories, violated };
}

/**
 * Reads the goal names from goals.qnt. The specification itself reports which goals a step reaches.
 */
function readGoals(): Goals<State> {
  const text = readFileSync(join(FOLDER, "goals.qnt"), "utf8");
  const names = text.match(/(?<=").+(?=" ->)/g) ?? [];
  return Object.fromEntries(
    names.map((name) => [name, (_: State, { report }: State) => report.goals.includes(name)]),
  );
}

function describeStep({ report }: State): string {
  const [id, event] = report.event;
  if (event.tag === "Receive" || event.tag === "ReceiveCopy") {
    return `${id} receives ${describeMessage(toMessage(event.value))}`;
  }
  if (event.tag === "Wait") return `the clock advances by ${event.value}`;
  // Quint represents a missing event argument as an empty tuple.
  const argument = JSON.stringify(event.value);
  return argument === "[]" ? `${id}: ${event.tag}` : `${id}: ${event.tag} ${argument}`;
}
