// The packets of the picture as a list, in which the keyboard reaches them.
import { useRef } from "preact/hooks";
import type { Packet } from "../../cluster/packet.ts";
import type { Controls } from "./controls.ts";
import { detailOf, titleOf } from "./describe-message.ts";

export function Messages({ player, texts, update }: Controls) {
  const { packets } = player.cluster.network;
  const summary = useRef<HTMLElement>(null);
  // The list would change under the reader's fingers while the time runs.
  const hold = () => update(() => player.hold());
  const drop = (packet: Packet) => {
    summary.current?.focus();
    update(() => player.act({ type: "drop", isLost: (each) => each === packet }));
  };
  return (
    <details class="messages">
      <summary ref={summary} onClick={hold}>
        {texts.inFlight(packets.length)}
      </summary>
      <ul onFocusIn={hold}>
        {packets.map((packet) => (
          <li key={packet.id}>
            <button type="button" onClick={() => drop(packet)}>
              {texts.drop} {packet.message.from} → {packet.message.to}:{" "}
              {titleOf(packet.message, texts)} <small>{detailOf(packet.message, texts)}</small>
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}
