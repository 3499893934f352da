// The two drawings of the cluster: a ring for the displayed step, and lanes for the roles over
// time. The logs show the same facts as text.

import { Lanes, Ring, type RingLink, type RingNode } from "@quorate/dashboard/views";
import type { NodeView } from "@quorate/simulator";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { RunProps } from "../playground.ts";
import { cutsOf, endsOf } from "../run/describe-action.ts";
import { titleOf } from "../run/narrate.ts";
import type { FinishedRun, ShownStep } from "../run/report.ts";

export function ClusterView({ playground, run }: RunProps): JSX.Element {
  const { nodes = [], arrows = [], atMs = 0 } = playground.step ?? {};
  const links = [
    ...nodes.map(
      ({ id, status }): RingLink => ({ from: id, to: status?.leaderId ?? id, kind: "idle" }),
    ),
    ...cutAt(run, atMs),
    ...arrows.map((arrow): RingLink => ({ ...arrow, kind: "messages" })),
  ];
  return <Ring nodes={nodes.map(ringNodeOf)} links={links} />;
}

function ringNodeOf(node: NodeView): RingNode {
  return { id: node.id, role: roleOf(node), title: titleOf(node), notes: [`term ${node.term}`] };
}

function roleOf({ condition, status }: NodeView): RingNode["role"] {
  if (status === undefined || condition !== "running") return "away";
  return status.role === "preCandidate" ? "candidate" : status.role;
}

/** Returns the links that the script has cut at `atMs`. All cuts heal when the faults end. */
function cutAt({ script, settings }: FinishedRun, atMs: number): readonly RingLink[] {
  if (atMs >= settings.durationMs) return [];
  const names = script.flatMap((action) => {
    const cut = cutsOf(action);
    if (cut === undefined) return [];
    const isInForce = action.atMs <= atMs && atMs < action.atMs + cut.forMs;
    return isInForce ? cut.links : [];
  });
  const cuts = endsOf([...new Set(names)]);
  return cuts.map(({ from, to, isBothWays }) => ({
    from,
    to,
    kind: "cut",
    label: isBothWays ? "cut" : `${from}→${to} cut`,
  }));
}

/**
 * The roles of the nodes during a run. A click goes to that time. Keyboard users have the slider
 * for this.
 */
export function RunLanes({ playground, run }: RunProps): JSX.Element {
  const lanes = useMemo(() => lanesOf(run.steps), [run]);
  const fromMs = run.steps[0]?.atMs ?? 0;
  const untilMs = run.steps.at(-1)?.atMs ?? fromMs;
  const nowMs = playground.step?.atMs ?? 0;
  return (
    <Lanes lanes={lanes} fromMs={fromMs} untilMs={untilMs}>
      {(place) => (
        <div
          class="seek"
          onClick={({ offsetX, currentTarget }) =>
            playground.seekTime(fromMs + (offsetX / currentTarget.clientWidth) * (untilMs - fromMs))
          }
        >
          {run.script.map(({ atMs }, at) => (
            <span key={at} class="fault" style={place({ fromMs: atMs, untilMs: atMs })} />
          ))}
          <span style={place({ fromMs: nowMs, untilMs: nowMs })} />
        </div>
      )}
    </Lanes>
  );
}

/** Returns each node's changes of role and term. */
export function lanesOf(steps: readonly ShownStep[]) {
  return (steps[0]?.nodes ?? []).map(({ id }, position) => {
    const all = steps.flatMap(({ atMs, nodes }) => {
      const view = nodes[position];
      return view === undefined ? [] : [{ atMs, role: roleOf(view), term: view.term }];
    });
    const changes = all.filter(
      ({ role, term }, at) => all[at - 1]?.role !== role || all[at - 1]?.term !== term,
    );
    return { id, changes };
  });
}
