// The full stage for the chapters and the playground, with captions, a diagram and controls.
import { Caption } from "./caption.tsx";
import type { Controls } from "./controls.ts";
import { Inspector } from "./inspector.tsx";
import { Logs } from "./logs.tsx";
import { Picture } from "./picture.tsx";
import { SceneList, StoryButtons } from "./story-buttons.tsx";
import { Switches } from "./switches.tsx";

export function Stage(controls: Controls) {
  const { player, texts, update } = controls;
  const { known, inspected } = player;
  return (
    <div class="stage" data-phase={player.phase.name}>
      <SceneList {...controls} />
      <div class="story">
        <Caption {...controls} />
        <StoryButtons {...controls} />
      </div>
      <Picture onChoose={(subject) => update(() => player.inspect(subject))} {...controls} />
      <div class="panels">
        {known.includes("log") && <Logs {...controls} />}
        {known.includes("PreVote") && <Switches {...controls} />}
        <p class="legend">
          {texts.legend} {known.includes("link") && texts.linkLegend}
        </p>
      </div>
      {inspected !== undefined && <Inspector subject={inspected} {...controls} />}
    </div>
  );
}
