// Slow-motion election replay and its playback controls.

import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { leaderOf } from "../headline.ts";
import { translated } from "../language.ts";
import type { Election, Picture } from "../picture.ts";
import { type Frame, framesOf } from "./replay-frames.ts";

const FRAME_MS = 1800;

const texts = translated(
  {
    label: (term: number) => `Replay of term ${term}, not live`,
    start: "Replay the election",
    stop: "Back to live",
    previous: "Previous",
    next: "Next",
  },
  {
    label: (term) => `任期 ${term} 的回放，非实时`,
    start: "回放选举",
    stop: "返回实时",
    previous: "上一步",
    next: "下一步",
  },
);

type Position = { readonly election: Election; readonly at: number; readonly isPlaying: boolean };

type Shown = Position & { readonly frame: Frame; readonly count: number };

type Replay = {
  /** Undefined while the dashboard is showing live data. */
  readonly shown: Shown | undefined;
  readonly move: (position: Position | undefined) => void;
};

const allowsMotion = (): boolean => !matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * Tracks the replay position. A replay hides the live cluster, so it only starts when the user asks
 * for it. If they prefer reduced motion, it doesn't advance on its own either.
 */
export function useReplay(picture: Picture, failure: string | undefined): Replay {
  const [position, move] = useState<Position>();
  const leaderTerm = failure === undefined ? leaderOf(picture)?.term : undefined;
  // Stop the replay if the leader changes again or the node goes down, so that it doesn't hide the
  // change.
  useLayoutEffect(() => move(undefined), [leaderTerm]);

  const frames = position === undefined ? [] : framesOf(position.election);
  useLayoutEffect(() => {
    if (!position?.isPlaying) return undefined;
    const next = position.at + 1 < frames.length ? { ...position, at: position.at + 1 } : undefined;
    const timer = setTimeout(() => move(next), FRAME_MS);
    return () => clearTimeout(timer);
  }, [position]);
  const frame = frames[position?.at ?? 0];
  return { shown: position && frame && { ...position, frame, count: frames.length }, move };
}

/** The caption shown above the ring during a replay. */
export function ReplayCaption({ shown }: { readonly shown: Shown }): JSX.Element {
  return (
    <p class="replay-caption" aria-live="polite">
      <b>{texts().label(shown.election.term)}</b> {shown.at + 1}/{shown.count} ·{" "}
      {shown.frame.caption}
    </p>
  );
}

type ControlsProps = { readonly replay: Replay; readonly election: Election | undefined };

/** Uses the same button to start and stop the replay, so that keyboard focus isn't lost. */
export function ReplayControls({ replay: { shown, move }, election }: ControlsProps): JSX.Element {
  const start = election && { election, at: 0, isPlaying: allowsMotion() };
  const stepButton = (label: string, by: number) => {
    if (shown === undefined) return null;
    const at = Math.min(shown.count - 1, Math.max(0, shown.at + by));
    const step = () => move({ election: shown.election, at, isPlaying: false });
    return (
      <button aria-disabled={at === shown.at} onClick={step}>
        {label}
      </button>
    );
  };
  return (
    <>
      {(shown ?? start) && (
        <button onClick={() => move(shown === undefined ? start : undefined)}>
          {shown === undefined ? texts().start : texts().stop}
        </button>
      )}
      {stepButton(texts().previous, -1)}
      {stepButton(texts().next, 1)}
    </>
  );
}
