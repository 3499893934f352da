// The home page's compact stage, where visitors can kill the leader and watch a failover.
import type { Subject } from "../player.ts";
import { writeAfter } from "./client.tsx";
import { type Controls, momentOf } from "./controls.ts";
import { narrate } from "./narrate.ts";
import { Picture } from "./picture.tsx";
import { PlayButton } from "./story-buttons.tsx";

export function Showcase(controls: Controls) {
  const { player, texts, update } = controls;
  const { calls, leader, nodes, defaultTarget } = player.cluster;
  const stopped = nodes.filter(({ driver }) => driver === undefined);
  const kill = () => leader !== undefined && player.act({ type: "stop", id: leader.id });
  const restart = () => stopped.forEach(({ id }) => player.act({ type: "start", id }));
  // There's no room for an inspector here, so clicking something acts on it immediately.
  const actOn = (subject: Subject) => {
    if (subject.kind === "client") {
      player.act({ type: "call", to: defaultTarget, request: writeAfter(calls) });
    } else if (subject.kind === "node") {
      const { id, driver } = player.cluster.node(subject.id);
      player.act({ type: driver === undefined ? "start" : "stop", id });
    } else {
      player.act({ type: "drop", isLost: ({ id }) => id === subject.packet.id });
    }
  };
  const news = player.phase.name === "free" ? narrate(momentOf(controls)).at(-1) : undefined;
  return (
    <div class="showcase">
      <Picture onChoose={(subject) => update(() => actOn(subject))} {...controls} />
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
