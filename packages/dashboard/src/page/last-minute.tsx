// A chart of the last minute. It shows each node's role, write throughput as bars, and each write
// pause as a labelled gap.

import { Fragment, type JSX } from "preact";
import { lengthOf, type Pause, pauseOf } from "../explain.ts";
import { leaderOf } from "../headline.ts";
import { WINDOW_MS } from "../history.ts";
import { translated } from "../language.ts";
import type { Picture } from "../picture.ts";
import { Lanes } from "../views/lanes.tsx";
import { formatNumber } from "../format.ts";

const texts = translated(
  {
    title: "The last minute",
    withoutWrites: (time: string) => `${time} without writes`,
    withoutLeader: (time: string) => `${time} without a leader`,
    ago: "60 s ago",
    unknown: (viewer: string) => `thin line: unknown to ${viewer}`,
    now: "now",
    peak: "peak",
    entries: "entries/s",
    writes: "writes/s",
  },
  {
    title: "最近一分钟",
    withoutWrites: (time) => `${time} 无写入`,
    withoutLeader: (time) => `${time} 无领导者`,
    ago: "60 秒前",
    unknown: (viewer) => `细线：${viewer} 不知其状态`,
    now: "现在",
    peak: "峰值",
    entries: "条目/秒",
    writes: "写入/秒",
  },
);

type Gap = Pause & { readonly cause?: string | undefined };

export function LastMinute({ picture }: { readonly picture: Picture }): JSX.Element {
  const { timeMs, lanes, bars, demo, viewer } = picture;
  const hasUnknown = lanes.some(({ changes }) => changes.some(({ role }) => role === "unknown"));
  const fromMs = timeMs - WINDOW_MS;
  const latest = bars.at(-1);
  const peak = Math.max(0, ...bars.map(({ count }) => count));
  const unit = demo === undefined ? texts().entries : texts().writes;
  // Skip gaps in the future, which can appear if an election was timestamped by a skewed clock.
  const gaps = gapsOf(picture).filter((gap) => gap.untilMs > fromMs && gap.fromMs <= timeMs);
  // The midpoint of each gap, as a fraction of the chart's width.
  const shares = gaps.map(
    (gap) => ((Math.max(fromMs, gap.fromMs) + gap.untilMs) / 2 - fromMs) / WINDOW_MS,
  );
  return (
    <section class="minute" aria-label={texts().title}>
      <h2>{texts().title}</h2>
      <Lanes lanes={lanes} fromMs={fromMs} untilMs={timeMs}>
        {(place) => (
          <>
            <div class="bars">
              {latest && <small>{`${texts().peak} ${formatNumber(peak)} ${unit}`}</small>}
              {bars.map(({ atMs, count }) => (
                <span
                  key={atMs}
                  style={{
                    ...place({ fromMs: atMs, untilMs: atMs + 850 }),
                    height: `${(100 * count) / (peak || 1)}%`,
                  }}
                />
              ))}
            </div>
            {gaps.map((gap, at) => {
              const share = shares[at] ?? 0;
              const pixelsTo = (other = Infinity): number => Math.abs(other - share) * innerWidth;
              // Shorten the labels of gaps that are close together. If two labels would still
              // overlap, the earlier one is hidden.
              const hasRoom = Math.min(pixelsTo(shares[at - 1]), pixelsTo(shares[at + 1])) > 450;
              const duration = lengthOf(gap);
              const label = texts()[gap.isLocal ? "withoutLeader" : "withoutWrites"](duration);
              return (
                <Fragment key={at}>
                  <div class="gap" style={place(gap)} title={label} />
                  <b
                    class="gap-label bad"
                    hidden={pixelsTo(shares[at + 1]) < 80}
                    style={{ left: `${100 * share}%`, translate: `${-100 * share}%` }}
                  >
                    <span>{hasRoom && gap.cause && `${gap.cause} · `}</span>
                    {hasRoom ? label : duration}
                  </b>
                </Fragment>
              );
            })}
          </>
        )}
      </Lanes>
      <p class="row soft">
        <span class="push">
          {texts().ago}
          {hasUnknown && viewer !== undefined && ` · ${texts().unknown(viewer)}`}
        </span>
        {texts().now}
        {latest && ` · ${formatNumber(latest.count)} ${unit}`}
      </p>
    </section>
  );
}

/** Returns each election's write pause, plus the ongoing pause if writes are currently blocked. */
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
  const current = { fromMs, untilMs: timeMs, isLocal: demo === undefined };
  return Number.isFinite(fromMs) ? [...gaps, current] : gaps;
}

/**
 * Returns when the last leader was lost, or -Infinity if there's no sign that there ever was one.
 */
function leaderLostAtMs({ lanes, members, viewer, timeMs }: Picture): number {
  const leadershipEnds = lanes.flatMap(({ changes }) =>
    changes.filter((_, at) => changes[at - 1]?.role === "leader"),
  );
  // If the dashboard was opened after the leader was lost, the lanes won't show when that happened,
  // so fall back on this node's election timer. A cluster in term 0 has never had a leader.
  const { timer, term = 0 } = members.find(({ id }) => id === viewer) ?? {};
  const contactMs = timer === undefined || term === 0 ? -Infinity : timeMs - timer.elapsedMs;
  return Math.max(contactMs, ...leadershipEnds.map(({ atMs }) => atMs));
}
