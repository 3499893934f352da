// The simulated cluster in the step that is shown. The table of nodes has the same in words.

import { Ring, type RingLink, type RingNode } from "@quorate/dashboard/views";
import type { NodeView } from "@quorate/simulator";
import type { JSX } from "preact";
import type { Playground } from "../playground/playground.ts";
import { cutsOf } from "../run/describe-action.ts";
import { roleNames } from "../run/narrate.ts";
import type { Arrow, FinishedRun } from "../run/report.ts";

/** The cluster of a run. */
export function ClusterView({
  playground,
  run,
}: {
  readonly playground: Playground;
  readonly run: FinishedRun;
}): JSX.Element {
  const step = playground.step.value;
  const { nodes = [], arrows = [], atMs = 0 } = step ?? {};
  const cuts = cutAt(run, atMs);
  const links = [
    ...nodes.map(({ id, status }): RingLink => ({ from: id, to: status?.leaderId ?? id, kind: "idle" })),
    ...cuts.flatMap(({ from, to }): RingLink[] => {
      const isBothWays = cuts.some((back) => back.from === to && back.to === from);
      return isBothWays && from > to
        ? []
        : [{ from, to, kind: "cut", label: isBothWays ? "cut" : `${from}→${to} cut` }];
    }),
    ...arrows.map((arrow): RingLink => ({ ...arrow, kind: "messages" })),
  ];
  return <Ring nodes={nodes.map(ringNodeOf)} links={links} />;
}

function ringNodeOf(node: NodeView): RingNode {
  const { id, term, condition, status } = node;
  const title = status === undefined || condition === "paused" ? condition : roleNames[status.role];
  return { id, role: roleOf(node), title, notes: [`term ${term}`] };
}

export function roleOf({ condition, status }: NodeView): RingNode["role"] {
  if (status === undefined || condition !== "running") return "away";
  if (status.role === "leader" || status.role === "follower") return status.role;
  return "candidate";
}

/** The links that an action of the script has cut; all are whole again when the faults end. */
function cutAt({ script, settings }: FinishedRun, atMs: number): readonly Arrow[] {
  if (atMs >= settings.durationMs) return [];
  const names = script.flatMap((action) => {
    const cut = cutsOf(action);
    return cut !== undefined && action.atMs <= atMs && atMs < action.atMs + cut.forMs ? cut.links : [];
  });
  return [...new Set(names)].map((name) => {
    const [from = "", to = ""] = name.split(">");
    return { from, to };
  });
}
