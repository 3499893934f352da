// A packet in the picture. Readers without a pointer drop it from the list in messages.tsx.
import { LATENCY_MS } from "../../cluster/network.ts";
import { kindOf, type Packet } from "../../cluster/packet.ts";
import { acting, type Controls } from "./controls.ts";
import { detailOf, titleOf } from "./describe-message.ts";
import { angleOf, between, placeOf, styleAt } from "./geometry.ts";

export function PacketLabel({ packet, ...controls }: Controls & { packet: Packet }) {
  const { player, texts } = controls;
  const { message, sentAt } = packet;
  const from = placeOf(player.cluster, message.from);
  const to = placeOf(player.cluster, message.to);
  const share = (player.now - sentAt) / LATENCY_MS;
  const place = between(from, to, 0.15 + 0.7 * share);
  const detail = detailOf(message, texts);
  // A moving label can leave the pointer between press and release, so the press drops it.
  const drop = acting(controls, { type: "drop", isLost: (each) => each === packet });
  return (
    <div
      class="packet"
      data-kind={kindOf(message)}
      style={{ ...styleAt(place), "--angle": `${angleOf(from, to)}rad` }}
      aria-hidden="true"
      onPointerDown={drop}
    >
      <i />
      <span>
        {titleOf(message, texts)}
        {detail !== undefined && <small>{detail}</small>}
      </span>
    </div>
  );
}
