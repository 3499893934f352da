// The interactive cluster diagram. The client, nodes, links and messages are all buttons.
import { tipOf } from "../drawing/arrows.ts";
import { type DrawnLink, type DrawnNode, drawingOf, type Label } from "../drawing/drawing.ts";
import { type Box, HEIGHT, type Point, WIDTH } from "../drawing/geometry.ts";
import type { Subject } from "../player.ts";
import { acting, type Controls, momentOf } from "./controls.ts";

interface Props extends Controls {
  readonly onChoose: (subject: Subject) => void;
}

export function Picture(props: Props) {
  const { player, texts, onChoose } = props;
  const { client, nodes, links, arrows, labels } = drawingOf(momentOf(props));
  return (
    <div class="picture" role="group" aria-label={texts.cluster}>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
        {links.map(({ ids, from, to, isCut }) => (
          <line key={ids.join()} class={isCut ? "wire cut" : "wire"} {...ends(from, to)} />
        ))}
        {labels.map(({ key, tone, box, head, middle, packet }) => (
          <line key={key} class="tether" data-tone={tone} {...ends(box, packet ? head : middle)} />
        ))}
        {arrows.map((arrow) => (
          <g key={arrow.key} data-tone={arrow.tone}>
            <line class={arrow.isLost ? "lost" : undefined} {...ends(arrow.tail, arrow.head)} />
            <path {...tipOf(arrow)} />
          </g>
        ))}
      </svg>
      <button
        type="button"
        class="caller"
        style={styleOf(client)}
        onClick={() => onChoose({ kind: "client" })}
      >
        {texts.client}
      </button>
      {nodes.map((node) => (
        <NodeButton key={node.id} node={node} {...props} />
      ))}
      {player.known.includes("link") &&
        links.map((link) => <LinkButton key={link.ids.join()} link={link} {...props} />)}
      {labels.map((label) => (
        <ArrowLabel key={label.key} label={label} {...props} />
      ))}
    </div>
  );
}

function NodeButton({ node, texts, onChoose }: Props & { node: DrawnNode }) {
  const [role, term] = node.lines;
  return (
    <button
      type="button"
      class="node"
      data-role={node.role}
      style={{ ...styleAt(node), "--left": node.timerShare }}
      onClick={() => onChoose({ kind: "node", id: node.id })}
    >
      <b>{node.id}</b> <span>{role}</span> <span>{term}</span>{" "}
      {node.badge !== undefined && <small>{node.badge}</small>}{" "}
      {node.hasLease && <small class="lease">{texts.lease}</small>}
    </button>
  );
}

function LinkButton({ link: { ids, dot, isCut }, ...controls }: Props & { link: DrawnLink }) {
  const label = isCut ? controls.texts.mendLink(...ids) : controls.texts.cutLink(...ids);
  return (
    <button
      type="button"
      class={isCut ? "link cut" : "link"}
      style={styleAt(dot)}
      aria-label={label}
      title={label}
      onClick={acting(controls, { type: isCut ? "mend" : "cut", link: ids })}
    />
  );
}

function ArrowLabel({ label, player, update, onChoose }: Props & { label: Label }) {
  const { packet, tone, box, lines } = label;
  const text = lines.map((line) => <span key={line}>{line} </span>);
  if (packet === undefined) {
    return (
      <div class="label call" data-tone={tone} style={styleOf(box)}>
        {text}
      </div>
    );
  }
  // Pause when a message gets keyboard focus. Otherwise its button would disappear on delivery and
  // the focus would be lost.
  const hold = (button: Element) =>
    button.matches(":focus-visible") && update(() => player.waitForReader());
  return (
    <button
      type="button"
      class={label.isLost ? "label lost" : "label packet"}
      data-tone={tone}
      style={styleOf(box)}
      title={`${packet.message.from} → ${packet.message.to}`}
      onFocus={(event) => hold(event.currentTarget)}
      onClick={() => onChoose({ kind: "packet", packet })}
    >
      {text}
    </button>
  );
}

function ends(from: Point, to: Point) {
  return { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
}

function styleAt({ x, y }: Point) {
  return { left: `${(100 * x) / WIDTH}%`, top: `${(100 * y) / HEIGHT}%` };
}

function styleOf(box: Box) {
  const { left: width, top: height } = styleAt({ x: box.width, y: box.height });
  return { ...styleAt(box), width, height };
}
