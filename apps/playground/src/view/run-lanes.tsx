// The whole run at a glance: the role of each node over time, and marks for faults.

import { Lanes } from "@quorate/dashboard/views";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Playground } from "../playground/playground.ts";
import type { FinishedRun, ShownStep } from "../run/report.ts";
import { roleOf } from "./cluster-view.tsx";

/** The lanes of a run. For the keyboard there is the slider below; the log has the same in words. */
export function RunLanes(props: { readonly playground: Playground; readonly run: FinishedRun }): JSX.Element {
  const { playground, run } = props;
  const lanes = useMemo(() => lanesOf(run.steps), [run]);
  const fromMs = run.steps[0]?.atMs ?? 0;
  const untilMs = run.steps.at(-1)?.atMs ?? fromMs;
  const nowMs = playground.step.value?.atMs ?? 0;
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

export function lanesOf(steps: readonly ShownStep[]) {
  return (steps[0]?.nodes ?? []).map(({ id }, position) => {
    const all = steps.flatMap(({ atMs, nodes }) => {
      const view = nodes[position];
      return view === undefined ? [] : [{ atMs, role: roleOf(view), term: view.term }];
    });
    return {
      id,
      changes: all.filter(({ role, term }, at) => all[at - 1]?.role !== role || all[at - 1]?.term !== term),
    };
  });
}
