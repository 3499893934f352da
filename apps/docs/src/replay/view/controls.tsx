// The controls that move through a run: buttons to step and to play, and a slider for the time.

import type { JSX } from "preact";
import type { RunProps } from "../playground.ts";
import { RunLanes } from "./cluster-view.tsx";
import { exactMilliseconds } from "./milliseconds.ts";

export function Controls({ playground, run }: RunProps): JSX.Element {
  const { isPlaying, showsHeartbeats } = playground;
  // There is no play button if the system requests reduced motion.
  const mayPlay = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  return (
    <div class="controls">
      <div class="buttons">
        <Step label="First event" icon="first" onClick={() => playground.seek(0)} />
        <Step
          label="Previous fault or change of role"
          icon="leapBack"
          onClick={() => playground.leap(-1)}
        />
        <Step label="Previous event" icon="back" onClick={() => playground.walk(-1)} />
        {mayPlay && (
          <button class="play" onClick={() => playground.togglePlay()}>
            {isPlaying ? "Pause" : "Play"}
          </button>
        )}
        <Step label="Next event" icon="forward" onClick={() => playground.walk(1)} />
        <Step
          label="Next fault or change of role"
          icon="leapForward"
          onClick={() => playground.leap(1)}
        />
        <Step label="Last event" icon="last" onClick={() => playground.seek(Infinity)} />
        <label class="routine">
          <input
            type="checkbox"
            checked={showsHeartbeats}
            onChange={() => playground.toggleHeartbeats()}
          />{" "}
          stop at heartbeats too
        </label>
      </div>
      <RunLanes playground={playground} run={run} />
      <Slider playground={playground} run={run} />
      <p class="keys">
        Keys: <kbd>←</kbd> <kbd>→</kbd> step, with <kbd>Shift</kbd> to the next fault or change of
        role, <kbd>Home</kbd> <kbd>End</kbd>, <kbd>Space</kbd> play
      </p>
    </div>
  );
}

const icons = {
  first: "M3 3h2v10H3z M13 3v10L6 8z",
  leapBack: "M8 3v10L2 8z M14 3v10L8 8z",
  back: "M11 3v10L4 8z",
  forward: "M5 3v10l7-5z",
  leapForward: "M2 3v10l6-5z M8 3v10l6-5z",
  last: "M11 3h2v10h-2z M3 3v10l7-5z",
} as const;

type StepProps = {
  readonly label: string;
  readonly icon: keyof typeof icons;
  readonly onClick: () => void;
};

function Step({ label, icon, onClick }: StepProps): JSX.Element {
  return (
    <button class="step" aria-label={label} title={label} onClick={onClick}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={icons[icon]} />
      </svg>
    </button>
  );
}

function Slider({ playground, run }: RunProps): JSX.Element {
  const atMs = playground.step?.atMs ?? 0;
  const place = `event ${playground.position + 1} of ${run.steps.length}`;
  return (
    <div class="slider">
      <input
        type="range"
        aria-label="Virtual time"
        aria-valuetext={`${exactMilliseconds(atMs)}, ${place}`}
        min={run.steps[0]?.atMs}
        max={run.steps.at(-1)?.atMs}
        step="any"
        value={atMs}
        onInput={(event) => playground.seekTime(event.currentTarget.valueAsNumber)}
      />
      {/* A screen reader already gets this text from the slider. */}
      <p aria-hidden="true">
        <b>{exactMilliseconds(atMs)}</b> <span>{place}</span>
      </p>
    </div>
  );
}
