// The stage of a chapter or the playground: the story, the picture, and the reader's controls.
import { Caption } from "./caption.tsx";
import { Client } from "./client.tsx";
import type { Controls } from "./controls.ts";
import { Logs } from "./logs.tsx";
import { Messages } from "./messages.tsx";
import { Picture } from "./picture.tsx";
import { SceneList, StoryButtons } from "./story-buttons.tsx";
import { Switches } from "./switches.tsx";

export function Stage(controls: Controls) {
  return (
    <div class="stage" data-phase={controls.player.phase.name}>
      <SceneList {...controls} />
      <div class="story">
        <Caption {...controls} />
        <StoryButtons {...controls} />
      </div>
      <Picture {...controls} />
      <div class="panels">
        <Logs {...controls} />
        <Client {...controls} />
        <Messages {...controls} />
      </div>
      <div class="below-picture">
        <Switches {...controls} />
        <p class="legend">{controls.texts.legend}</p>
      </div>
    </div>
  );
}
