// The words beside the picture: the caption of the story, or the latest events of a free run.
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
    // A screen reader could not keep up with the events of a running cluster.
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
  // A caption appears at its event. Until then, the previous caption stays, with its number.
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

/** A line break inside "x = 0" would make it read as two things. */
function withWholeFormulas(caption: string) {
  const parts = caption.split(/(x \+?= \d+)/);
  return parts.map((part, at) => (at % 2 === 0 ? part : <span class="formula">{part}</span>));
}
