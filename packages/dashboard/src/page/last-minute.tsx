// The chart of the last minute. It shows the role of each node, the writes per second as bars, and
// each pause in the writes as a labelled gap.

import { Fragment, type JSX } from "preact";
import { leaderOf, pauseOf } from "../explain.ts";
import { WINDOW_MS } from "../history.ts";
import type { Period, Picture } from "../picture.ts";
import { Lanes } from "../views/lanes.tsx";
import { formatDuration, formatNumber } from "../format.ts";

/** A period without writes. */
type Gap = Period & { readonly cause?: string | undefined };

export function LastMinute({ picture }: { readonly picture: Picture }): JSX.Element {
  const { timeMs, lanes, bars, demo } = picture;
  const fromMs = timeMs - WINDOW_MS;
  const latest = bars.at(-1);
  const highest = Math.max(1, ...bars.map(({ count }) => count));
  const gaps = gapsOf(picture).filter(({ untilMs }) => untilMs > fromMs);
  // The middle of each gap, as a share of the chart's width.
  const shares = gaps.map(
    (gap) => ((Math.max(fromMs, gap.fromMs) + gap.untilMs) / 2 - fromMs) / WINDOW_MS,
  );
  return (
    <section class="minute" aria-label="The last minute">
      <h2>The last minute</h2>
      <Lanes lanes={lanes} fromMs={fromMs} untilMs={timeMs}>
        {(place) => (
          <>
            <div class="bars">
              {bars.map(({ atMs, count }) => (
                <span
                  key={atMs}
                  style={{
                    ...place({ fromMs: atMs, untilMs: atMs + 850 }),
                    height: `${(100 * count) / highest}%`,
                  }}
                />
              ))}
            </div>
            {gaps.map((gap, at) => {
              const share = shares[at] ?? 0;
              const pixelsTo = (other = Infinity): number => Math.abs(other - share) * innerWidth;
              // Labels of neighbouring gaps are shortened. If two would still overlap, the earlier
              // label is hidden.
              const hasRoom = Math.min(pixelsTo(shares[at - 1]), pixelsTo(shares[at + 1])) > 450;
              const duration = formatDuration(gap.untilMs - gap.fromMs);
              return (
                <Fragment key={at}>
                  <div class="gap" style={place(gap)} title={`${duration} without writes`} />
                  <b
                    class="gap-label bad"
                    hidden={pixelsTo(shares[at + 1]) < 80}
                    style={{ left: `${100 * share}%`, translate: `${-100 * share}%` }}
                  >
                    <span>{hasRoom && gap.cause && `${gap.cause} · `}</span>
                    {duration} {hasRoom && "without writes"}
                  </b>
                </Fragment>
              );
            })}
          </>
        )}
      </Lanes>
      <p class="row soft">
        <span class="push">
          60 s ago{demo === undefined && bars.length < 55 && " · recorded while this page is open"}
        </span>
        now
        {latest &&
          ` · ${formatNumber(latest.count)} ${demo === undefined ? "entries" : "writes"}/s`}
      </p>
    </section>
  );
}

/** Returns the pause of each election, and the current pause if writes are waiting now. */
function gapsOf(picture: Picture): readonly Gap[] {
  const { elections, demo, timeMs } = picture;
  const gaps = elections.flatMap((election) => {
    const pause = pauseOf(election);
    return pause === undefined ? [] : [{ ...pause, cause: election.incidents?.[0]?.text }];
  });
  const isLoadRunning = demo !== undefined && demo.actions.length > 0;
  const isLoadWaiting = isLoadRunning && timeMs - (demo.lastWriteAtMs ?? timeMs) > 500;
  if (leaderOf(picture) !== undefined && !isLoadWaiting) return gaps;
  const fromMs = demo?.lastWriteAtMs ?? leaderLostAtMs(picture);
  return Number.isFinite(fromMs) ? [...gaps, { fromMs, untilMs: timeMs }] : gaps;
}

/** Returns when the latest leader was lost, or -Infinity if there is no sign of any leader. */
function leaderLostAtMs({ lanes, members, viewer, timeMs }: Picture): number {
  const leadershipEnds = lanes.flatMap(({ changes }) =>
    changes.filter((_, at) => changes[at - 1]?.role === "leader"),
  );
  // If the page was opened after the loss, the lanes do not show it, but the viewer's election
  // timer does. A cluster in term 0 has never had a leader.
  const { timer, term = 0 } = members.find(({ id }) => id === viewer) ?? {};
  const contactMs = timer === undefined || term === 0 ? -Infinity : timeMs - timer.elapsedMs;
  return Math.max(contactMs, ...leadershipEnds.map(({ atMs }) => atMs));
}
