// Shows the story's current caption, or the most recent events once the reader has taken over.
import { type Controls, focusPlayButton, momentOf } from "./controls.ts";
import { narrate } from "./narrate.ts";

const SHOWN_EVENTS = 3;

export function Caption(controls: Controls) {
  const { player, texts, update } = controls;
  const { phase, position, scene } = player;
  if (phase.name === "free") {
    const news = narrate(momentOf(controls)).slice(-SHOWN_EVENTS);
    const resume = (button: Element) => {
      focusPlayButton(button);
      update(() => player.backToCaption());
    };
    // Only announce events while paused, because a screen reader can't keep up with a live cluster.
    return (
      <div class="caption" aria-live={player.isPlaying ? "off" : "polite"}>
        <small>
          {texts.yourTurn}{" "}
          <button
            type="button"
            class="resume"
            onClick={({ currentTarget }) => resume(currentTarget)}
          >
            {texts.backToStory}
          </button>
        </small>
        <p>{news.length === 0 ? texts.freeHint : news.join("\n")}</p>
      </div>
    );
  }
  // Keep showing the previous caption and step number until the new step's event has happened.
  const shown = phase.name === "moving" ? position - 1 : position;
  return (
    <div class="caption" aria-live="polite">
      <small>
        {texts.stepOf(Math.max(shown, 0) + 1, scene.steps.length)} · {scene.title}
      </small>
      <p>{withWholeFormulas(scene.steps[shown]?.caption ?? `${scene.title}…`)}</p>
    </div>
  );
}

/** Prevents line breaks inside formulas such as "x = 0", which are hard to read when split. */
function withWholeFormulas(caption: string) {
  const parts = caption.split(/(x \+?= \d+)/);
  return parts.map((part, at) => (at % 2 === 0 ? part : <span class="formula">{part}</span>));
}
