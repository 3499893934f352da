// The scene list and playback controls.
import { speeds } from "../pace.ts";
import type { Controls } from "./controls.ts";

export function SceneList({ player, texts, update }: Controls) {
  return (
    <ol class="scenes" aria-label={texts.scenes}>
      {player.scenes.map((scene, at) => (
        <li key={scene.title}>
          <button
            type="button"
            aria-current={scene === player.scene}
            onClick={(event) => {
              update(() => player.open(scene));
              revealStage(event.currentTarget);
            }}
          >
            {at + 1}. {scene.title}
          </button>
        </li>
      ))}
    </ol>
  );
}

export function StoryButtons(controls: Controls) {
  const { player, texts, update } = controls;
  const go = (direction: "stepBack" | "next") => (event: { currentTarget: Element }) => {
    update(() => player[direction]());
    revealStage(event.currentTarget);
  };
  const setSpeed = (value: string) => {
    player.speed = Number(value);
  };
  return (
    <div class="buttons">
      <button type="button" class="back" onClick={go("stepBack")}>
        {texts.back}
      </button>
      <PlayButton {...controls} />
      <select
        aria-label={texts.speed}
        title={texts.speed}
        value={player.speed}
        onInput={(event) => setSpeed(event.currentTarget.value)}
      >
        {speeds.map((speed) => (
          <option key={speed} value={speed}>{`${speed}×`}</option>
        ))}
      </select>
      <button type="button" class="next primary" onClick={go("next")}>
        {nextLabel(controls)}
      </button>
    </div>
  );
}

/** Scrolls the stage into view, since on a phone the page title can push the diagram off screen. */
function revealStage(button: Element): void {
  const parts = [
    ...(button.closest(".stage")?.querySelectorAll(".story, .picture, .logs table") ?? []),
  ];
  const boxes = parts.map((part) => part.getBoundingClientRect());
  if (boxes.some(({ top, bottom }) => top < 0 || bottom > innerHeight)) parts[0]?.scrollIntoView();
}

export function PlayButton({ player, texts, update }: Controls) {
  return (
    <button type="button" class="play" onClick={() => update(() => player.togglePlay())}>
      {player.isPlaying ? texts.pause : texts.play}
    </button>
  );
}

function nextLabel({ player, texts }: Controls): string {
  if (player.phase.name === "free") return texts.nextEvent;
  if (!player.isAtEndOfScene) return texts.next;
  return player.nextScene === undefined ? texts.yourTurn : texts.nextScene;
}
