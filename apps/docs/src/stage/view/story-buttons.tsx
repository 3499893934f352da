// The buttons that move through a story.
import type { Controls } from "./controls.ts";

export function SceneList({ player, texts, update }: Controls) {
  return (
    <ol class="scenes" aria-label={texts.scenes}>
      {player.scenes.map((scene, at) => (
        <li key={scene.title}>
          <button
            type="button"
            aria-current={scene === player.scene}
            onClick={() => update(() => player.open(scene))}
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
  const isFree = player.phase.name === "free";
  return (
    <div class="buttons">
      <button type="button" class="back" onClick={() => update(() => player.back())}>
        {isFree ? texts.backToStory : texts.back}
      </button>
      <PlayButton {...controls} />
      <button type="button" class="next primary" onClick={() => update(() => player.next())}>
        {nextLabel(controls)}
      </button>
    </div>
  );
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
