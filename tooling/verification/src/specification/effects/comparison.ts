// Defines how the specification in effects/ is compared with the call layer and the table engine.

import { join } from "node:path";
import type { Comparison } from "../comparison.ts";
import { goals } from "./goals.ts";
import { startCluster } from "./real-cluster.ts";
import { type Attempt, describeName, type State } from "./trace.ts";
import { expectedView } from "./view.ts";

export const effects: Comparison<State> = {
  simulation: {
    file: join(import.meta.dirname, "../../../specification/effects/runs.qnt"),
    invariants: [
      "serialState",
      "atMostOnce",
      "serialResults",
      "noEffectIsTrue",
      "noDirtyRead",
      "equalReplicas",
      "noHopelessWait",
    ],
    seed: 1,
    runs: 40,
    steps: 60,
  },
  goals,
  start: startCluster,
  expected: expectedView,
  describeStep,
};

function describeStep({ lastStep: { tag, value } }: State): string {
  switch (tag) {
    case "Init":
      return "the cluster starts";
    case "Submit":
      return `${value.member} receives ${describeAttempt(value.attempt)}`;
    case "Commit":
      return `Raft commits ${describeName(value)}`;
    case "Fail":
      return `${describeName(value.name)} ${value.isRejected ? "is rejected" : "times out"}`;
    case "Apply":
      return `${value.member} applies the next entry`;
    case "Elect":
      return `${value.member} is elected`;
    case "StepDown":
      return `${value.member} steps down`;
    case "Restart":
      return `${value.member} restarts ${value.hasSnapshot ? "from" : "without"} a snapshot`;
    case "Install":
      return `${value.member} installs a snapshot from ${value.source}`;
  }
}

function describeAttempt({ id, call, acknowledged }: Attempt): string {
  const { tag, value } = call.command;
  const command = tag === "Missing" ? tag : `${tag}(${value})`;
  const name = `${call.session}${call.number}`;
  return `attempt ${id}: call ${name}, ${command}, acknowledged below ${acknowledged}`;
}
