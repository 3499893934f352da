// The inspector panel, which shows details and actions for the selected node, message or client.
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Node } from "../../cluster/cluster.ts";
import type { Packet } from "../../cluster/packet.ts";
import { type Field, fieldsOfMessage, fieldsOfNode } from "../drawing/fields.ts";
import { titleOf } from "../drawing/words.ts";
import type { Subject } from "../player.ts";
import { Client } from "./client.tsx";
import { acting, type Controls, focusPlayButton, momentOf } from "./controls.ts";

export function Inspector({ subject, ...controls }: Controls & { subject: Subject }) {
  const { player, texts, update } = controls;
  const panel = useRef<HTMLElement>(null);
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    opener.current = document.activeElement;
    panel.current?.focus({ preventScroll: true });
    if (panel.current !== null) uncoverPicture(panel.current);
  }, [subject]);
  const close = () => {
    // The element that opened the inspector is gone if its message has been delivered or dropped.
    if (opener.current instanceof HTMLElement && opener.current.isConnected) opener.current.focus();
    else focusPlayButton(panel.current);
    update(() => player.inspect(undefined));
  };
  return (
    <section
      ref={panel}
      class="inspector"
      tabIndex={-1}
      aria-label={texts.details}
      onKeyDown={({ key }) => key === "Escape" && close()}
    >
      {subject.kind === "client" && <Client {...controls} />}
      {subject.kind === "node" && <OpenNode node={player.cluster.node(subject.id)} {...controls} />}
      {subject.kind === "packet" && <OpenPacket packet={subject.packet} {...controls} />}
      <button type="button" class="close" onClick={close}>
        {texts.close}
      </button>
    </section>
  );
}

/** On a phone, the inspector floats over the page, where it could hide what its buttons do. */
function uncoverPicture(panel: HTMLElement): void {
  const picture = panel.parentElement?.querySelector(".picture");
  const { left, top } = panel.getBoundingClientRect();
  const { right = 0, bottom = 0 } = picture?.getBoundingClientRect() ?? {};
  if (left < right && top < bottom) picture?.scrollIntoView();
}

function OpenNode({ node, ...controls }: Controls & { node: Node }) {
  const { player, texts } = controls;
  const { id, driver } = node;
  return (
    <>
      <b>{id}</b>
      <Fields fields={fieldsOfNode(node, momentOf(controls))} />
      <div class="buttons">
        <button type="button" onClick={acting(controls, { type: driver ? "stop" : "start", id })}>
          {driver ? texts.stopNode : texts.startNode}
        </button>
        {driver && player.known.includes("timer") && (
          <button type="button" onClick={acting(controls, { type: "fire", id })}>
            {texts.fireTimer}
          </button>
        )}
      </div>
    </>
  );
}

function OpenPacket({ packet: { id, message }, ...controls }: Controls & { packet: Packet }) {
  const { player, texts } = controls;
  const moment = momentOf(controls);
  const isInFlight = player.cluster.network.packets.some((each) => each.id === id);
  const drop = acting(controls, { type: "drop", isLost: (each) => each.id === id });
  return (
    <>
      <b>
        {titleOf(message, moment)} · {message.from} → {message.to}
      </b>
      <Fields fields={fieldsOfMessage(message, moment)} />
      {message.type === "heartbeatRequest" && <small>{texts.heartbeatNote}</small>}
      <div class="buttons">
        <button type="button" aria-disabled={!isInFlight} onClick={() => isInFlight && drop()}>
          {isInFlight ? texts.drop : texts.gone}
        </button>
      </div>
    </>
  );
}

function Fields({ fields }: { fields: readonly Field[] }) {
  return (
    <table>
      <tbody>
        {fields.map(({ name, value, meaning }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{value}</td>
            <td>{meaning}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
