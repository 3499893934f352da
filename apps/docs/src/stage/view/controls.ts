// The props and helpers that all stage components share.
import type { Action } from "../../cluster/action.ts";
import type { Moment } from "../drawing/moment.ts";
import type { Player } from "../player.ts";
import type { Texts } from "../texts.ts";

export interface Controls {
  readonly player: Player;
  readonly texts: Texts;
  /** Applies a change to the player and then re-renders the stage. */
  readonly update: (change: () => void) => void;
}

/** Returns an event handler that performs `action` on the reader's behalf. */
export function acting({ player, update }: Controls, action: Action): () => void {
  return () => update(() => player.act(action));
}

export function momentOf({ player, texts }: Controls): Moment {
  const { cluster, now, known, phase } = player;
  return { cluster, now, known, texts, step: phase.name === "reading" ? player.step : undefined };
}

/**
 * Moves keyboard focus to the Play button. Call this before removing the focused element
 * (`leaving`), or focus will jump to the top of the page.
 */
export function focusPlayButton(leaving: Element | null): void {
  leaving?.closest(".stage, .showcase")?.querySelector<HTMLElement>(".play")?.focus();
}
