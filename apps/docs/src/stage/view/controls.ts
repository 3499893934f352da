// The properties that every part of the stage receives.
import type { Action } from "../../cluster/action.ts";
import type { Moment } from "../drawing/moment.ts";
import type { Player } from "../player.ts";
import type { Texts } from "../texts.ts";

export interface Controls {
  readonly player: Player;
  readonly texts: Texts;
  /** Runs a change of the player, and draws the result. */
  readonly update: (change: () => void) => void;
}

/** Returns an event handler that performs an action of the reader. */
export function acting({ player, update }: Controls, action: Action): () => void {
  return () => update(() => player.act(action));
}

export function momentOf({ player, texts }: Controls): Moment {
  const { cluster, now, known, phase } = player;
  return { cluster, now, known, texts, step: phase.name === "reading" ? player.step : undefined };
}

/** Call it before `leaving` disappears. The focus would otherwise fall to the top of the page. */
export function focusPlayButton(leaving: Element | null): void {
  leaving?.closest(".stage, .showcase")?.querySelector<HTMLElement>(".play")?.focus();
}
