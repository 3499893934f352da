// Draws node roles over time, with one lane per node. A leader is drawn as a bar, a follower as a
// line, a candidate as dashes, an unreachable node as dots, and an unknown role as a thin line.

import type { ComponentChildren, JSX } from "preact";
import { translated } from "../language.ts";
import type { Lane, Period } from "../picture.ts";

const leadsTerm = translated(
  (term: number) => `leader, term ${term}`,
  (term) => `任期 ${term} 的领导者`,
);

type Props = Period & {
  readonly lanes: readonly Lane[];
  /** Renders extra content on the same time axis. `place` converts a period to a CSS position. */
  readonly children: (
    place: (period: Period) => { left: string; width: string },
  ) => ComponentChildren;
};

/** Draws each node's role between `fromMs` and `untilMs`. */
export function Lanes({ lanes, fromMs, untilMs, children }: Props): JSX.Element {
  const percent = (atMs: number) =>
    Math.min(100, Math.max(0, (100 * (atMs - fromMs)) / (untilMs - fromMs || 1)));
  const place = (period: Period) => ({
    left: `${percent(period.fromMs)}%`,
    width: `${percent(period.untilMs) - percent(period.fromMs)}%`,
  });
  return (
    <div class="lanes">
      <div aria-hidden="true">
        {lanes.map(({ id, version }) => (
          <code key={id}>{version === undefined ? id : `${id} · ${version}`}</code>
        ))}
      </div>
      <div class="axis">
        {lanes.map(({ id, changes }) => (
          <div key={id} class="lane" aria-hidden="true">
            {changes.map(({ atMs, role, term }, at) => (
              <span
                key={at}
                class={role}
                style={place({ fromMs: atMs, untilMs: changes[at + 1]?.atMs ?? untilMs })}
              >
                {role === "leader" && <small>{leadsTerm()(term)}</small>}
              </span>
            ))}
          </div>
        ))}
        {children(place)}
      </div>
    </div>
  );
}
