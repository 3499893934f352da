// The roles of the nodes over time, with one lane for each node. A bar means leader, a line
// follower, strokes candidate, dots a node that is away, and a thin line an unknown role.

import type { ComponentChildren, JSX } from "preact";
import { translated } from "../language.ts";
import type { Lane, Period } from "../picture.ts";

const leadsTerm = translated(
  (term: number) => `leads term ${term}`,
  (term) => `任期 ${term} 的领导者`,
);

type Props = Period & {
  readonly lanes: readonly Lane[];
  /** Draws more content on the same time axis. `place` returns the CSS position of a period. */
  readonly children: (
    place: (period: Period) => { left: string; width: string },
  ) => ComponentChildren;
};

/** Draws the roles of nodes over time. */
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
