// The packets in the picture. Readers without a pointer drop them from the list in messages.tsx.
import { LATENCY_MS } from "../../cluster/network.ts";
import { kindOf, type Packet } from "../../cluster/packet.ts";
import { acting, type Controls } from "./controls.ts";
import { detailOf, titleOf } from "./describe-message.ts";
import { angleOf, between, labelSide, placeOf, styleAt } from "./geometry.ts";

/** Packets that leave together on one link would hide each other, so their labels are stacked. */
export function Packets(controls: Controls) {
  const groups = Map.groupBy(controls.player.cluster.network.packets, ({ message, sentAt }) => {
    return `${message.from} ${message.to} ${sentAt}`;
  });
  return [...groups].map(([key, packets]) => <Stack key={key} packets={packets} {...controls} />);
}

function Stack({ packets, ...controls }: Controls & { packets: readonly Packet[] }) {
  const { cluster, now } = controls.player;
  const last = packets.at(-1);
  if (last === undefined) return null;
  const from = placeOf(cluster, last.message.from);
  const to = placeOf(cluster, last.message.to);
  const share = (now - last.sentAt) / LATENCY_MS;
  const place = between(from, to, 0.2 + 0.6 * share);
  const angle = angleOf(from, to);
  // Close to a node, the labels of all its links would cover the node and each other.
  const labelled = share >= 0.25 && share < 0.9 ? packets : [];
  return (
    <div
      class="packets"
      data-kind={kindOf(last.message)}
      style={{ ...styleAt(place), "--angle": `${angle}rad`, "--side": labelSide(place, angle) }}
      aria-hidden="true"
    >
      <i />
      <div>
        {labelled.map((packet) => (
          <Label key={packet.id} packet={packet} isBrief={packet !== last} {...controls} />
        ))}
      </div>
    </div>
  );
}

function Label({ packet, isBrief, ...controls }: Controls & { packet: Packet; isBrief: boolean }) {
  const { message } = packet;
  // A moving label can leave the pointer between press and release, so the press drops it.
  const drop = acting(controls, { type: "drop", isLost: (each) => each === packet });
  return (
    <span class="packet" data-kind={kindOf(message)} onPointerDown={drop}>
      {titleOf(message, controls.texts)}
      {!isBrief && <small>{detailOf(message, controls.texts)}</small>}
    </span>
  );
}
