// Toggles for pre-vote, the leader lease and CheckQuorum.
import { protections } from "../../cluster/cluster.ts";
import { acting, type Controls } from "./controls.ts";

const conceptOf = {
  preVote: "PreVote",
  leaderLease: "leader lease",
  checkQuorum: "CheckQuorum",
} as const;

export function Switches(controls: Controls) {
  const { player, texts } = controls;
  const explained = protections.filter((name) => player.known.includes(conceptOf[name]));
  return (
    <div class="switches" role="group" aria-label={texts.protections}>
      {explained.map((protection) => {
        const isOn = player.cluster.protection[protection];
        return (
          <button
            key={protection}
            type="button"
            role="switch"
            aria-checked={isOn}
            onClick={acting(controls, { type: "switch", protection, isOn: !isOn })}
          >
            {texts.switches[protection]} <b aria-hidden="true">{isOn ? texts.on : texts.off}</b>
          </button>
        );
      })}
    </div>
  );
}
