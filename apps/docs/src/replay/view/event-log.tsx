// The events as text: the displayed step, a list of the steps around it, and a file with all steps.

import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { RunProps } from "../playground.ts";
import { isHeartbeatOnly } from "../run/narrate.ts";
import type { FinishedRun, Line, ShownStep } from "../run/report.ts";
import { exactMilliseconds } from "./milliseconds.ts";
import { Sign } from "./ending-view.tsx";

/** How many steps are listed on each side of the displayed step. */
const AROUND = 40;

const signs: Readonly<Record<Line["kind"], string>> = {
  message: "→",
  heartbeat: "·",
  client: "◇",
  fault: "⚠\uFE0E",
  node: "■",
  role: "★",
  log: "–",
  broken: "✗",
};

/** The lines of the displayed step. A screen reader announces them, except during playback. */
export function StepView({ playground, run }: RunProps): JSX.Element {
  const isFirst = playground.position === 0;
  return (
    <div
      class="now"
      role="group"
      aria-live={playground.isPlaying ? "off" : "polite"}
      aria-label="This step"
    >
      {isFirst && run.forgotten > 0 && <p>{run.forgotten} earlier steps were dropped.</p>}
      <ul>
        {playground.step?.lines.map(({ kind, text }, position) => (
          <li key={position} class={kind}>
            <Sign>{signs[kind]}</Sign> {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

export function EventLog({ playground, run }: RunProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const position = playground.position;
  const showsHeartbeats = playground.showsHeartbeats;
  const isListed = (step: ShownStep, place: number) =>
    place === position || showsHeartbeats || !isHeartbeatOnly(step);
  const all = run.steps
    .map((step, place) => ({ step, place }))
    .filter(({ step, place }) => isListed(step, place));
  const middle = all.findIndex(({ place }) => place === position);
  const listed = all.slice(Math.max(0, middle - AROUND), middle + AROUND + 1);
  useEffect(() => {
    const current = list.current?.querySelector<HTMLElement>("[aria-current]");
    if (list.current && current) {
      list.current.scrollTop = current.offsetTop - list.current.clientHeight / 2;
    }
  }, [position, showsHeartbeats]);
  return (
    <section class="log" aria-label="Log">
      <h3>Log</h3>
      {/* The list can take the focus, so that the keyboard can scroll it. */}
      <ol ref={list} tabIndex={0} aria-label="Events around this step">
        {listed.map(({ step, place }) => (
          <li key={place} aria-current={place === position ? "step" : undefined}>
            <button onClick={() => playground.seek(place)}>
              <time>{step.atMs.toFixed(1)}</time>
              <span>
                {step.lines.map(({ kind, text }, line) => (
                  <span key={line} class={kind}>
                    <span aria-hidden="true">{signs[kind]}</span> {text}
                  </span>
                ))}
              </span>
            </button>
          </li>
        ))}
      </ol>
      <button onClick={() => save(run)}>Save the whole log as text</button>
    </section>
  );
}

function save({ steps, settings }: FinishedRun): void {
  const lines = steps.flatMap(({ atMs, lines: each }) =>
    each.map(({ text }) => `${exactMilliseconds(atMs).padStart(14)}  ${text}`),
  );
  const url = URL.createObjectURL(new Blob([`${lines.join("\n")}\n`], { type: "text/plain" }));
  const link = document.createElement("a");
  link.href = url;
  link.download = `quorate-seed-${settings.seed}.txt`;
  link.click();
  URL.revokeObjectURL(url);
}
