// The small stage of the home page: a cluster whose leader the visitor can kill.
import type { Controls } from "./controls.ts";
import { narrate } from "./narrate.ts";
import { Picture } from "./picture.tsx";
import { PlayButton } from "./story-buttons.tsx";

export function Showcase(controls: Controls) {
  const { player, texts, update } = controls;
  const { leader, nodes } = player.cluster;
  const stopped = nodes.filter(({ driver }) => driver === undefined);
  const kill = () => leader !== undefined && player.act({ type: "stop", id: leader.id });
  const restart = () => stopped.forEach(({ id }) => player.act({ type: "start", id }));
  // This stage shows no logs, so a commit would mean nothing to the visitor.
  const events = player.cluster.events.filter(({ event }) => event.type !== "commitAdvanced");
  const news = player.phase.name === "free" ? narrate(events, texts).at(-1) : undefined;
  return (
    <div class="showcase">
      <Picture {...controls} />
      <div class="buttons">
        <button
          type="button"
          class="primary"
          aria-disabled={leader === undefined}
          onClick={() => update(kill)}
        >
          {texts.kill}
        </button>
        <button type="button" aria-disabled={stopped.length === 0} onClick={() => update(restart)}>
          {texts.restartAll}
        </button>
        <PlayButton {...controls} />
      </div>
      <p role="status">{news ?? player.step.caption}</p>
    </div>
  );
}
