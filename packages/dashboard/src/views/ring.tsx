// Draws the nodes in a ring, using shapes for roles, arcs for election timers, and moving dots for
// messages. The SVG is laid out in its container's pixels rather than scaled, so that text is the
// same size on every screen.

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatId } from "../format.ts";
import type { Role } from "../picture.ts";

/** A node and its labels. */
export type RingNode = {
  readonly id: string;
  readonly role: Role;
  readonly title: string;
  readonly notes: readonly string[];
  /** The fraction of the node's election timeout that's left, from 0 to 1. */
  readonly timer?: number | undefined;
};

/** A line between two nodes. The `messages` and `votes` kinds are drawn as arrows. */
export type RingLink = {
  readonly from: string;
  readonly to: string;
  readonly kind: "idle" | "messages" | "votes" | "cut";
  readonly label?: string | undefined;
  /** The value passed to `onSelect` for this link. Links without an ID can't be selected. */
  readonly id?: string;
};

type Selection = {
  readonly selected?: string | undefined;
  readonly onSelect?: ((id: string) => void) | undefined;
};
type Props = Selection & {
  readonly nodes: readonly RingNode[];
  readonly links: readonly RingLink[];
};
type Side = "left" | "right" | "above" | "below";
type Place = {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly side: Side;
};

const LINE_HEIGHT = 19;
/** The number of corners in each role's shape. Roles that aren't listed are drawn as circles. */
const CORNERS: Partial<Record<Role, number>> = { leader: 6, candidate: 4 };

/** Draws a cluster. If `onSelect` is set, the nodes and links act as buttons. */
export function Ring({ nodes, links, ...selection }: Props): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ width: 320, height: 320 });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => entry && setSize(entry.contentRect));
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  const places = placesOf(nodes.length, size);
  const placeOf = (id: string) => places[nodes.findIndex((node) => node.id === id)];
  const centreX = nodes.length > 3 ? undefined : size.width / 2;
  const label = nodes
    .map(({ id, title, notes }) => [`${id} ${title}`, ...notes].join(", "))
    .join("; ");
  return (
    <div class={nodes.length > 4 ? "ring crowded" : "ring"} ref={box}>
      <svg role={selection.onSelect === undefined ? "img" : "group"} aria-label={label}>
        {links.map((link, at) => (
          <Line
            key={at}
            link={link}
            from={placeOf(link.from)}
            to={placeOf(link.to)}
            centreX={centreX}
            {...selection}
          />
        ))}
        {nodes.map((node) => (
          <Mark key={node.id} node={node} place={placeOf(node.id)} {...selection} />
        ))}
      </svg>
    </div>
  );
}

/** Returns each node's position, starting at the top and going clockwise. */
function placesOf(
  count: number,
  { width, height }: { width: number; height: number },
): readonly Place[] {
  const isWide = width > 740;
  const radius = Math.min(52, Math.min(width, height) / (count + 7));
  const points = cornersOf(count, 1);
  const bottom = Math.max(...points.map(([, y]) => y));
  const right = Math.max(0.1, ...points.map(([x]) => x));
  const spanY = Math.min(height - 2 * (radius + (isWide ? 22 : 76)), width);
  const reachX = Math.min(width / 2 - (isWide ? radius + 185 : 66), spanY * 0.9);
  return points.map(([x, y]) => ({
    x: width / 2 + (x / right) * reachX,
    y: height / 2 + (count === 1 ? 0 : ((y + 1) / (bottom + 1) - 0.5) * spanY),
    radius,
    side: textSideOf({ x, y }, isWide),
  }));
}

/**
 * Picks the side of a node that faces away from the ring, for its labels. `x` and `y` range from -1
 * to 1.
 */
function textSideOf({ x, y }: { x: number; y: number }, isWide: boolean): Side {
  if (isWide) return x < -0.01 ? "left" : "right";
  return y < -0.01 ? "above" : "below";
}

/** Returns the corners of a regular polygon centred on the origin, clockwise from the top. */
function cornersOf(count: number, radius: number): readonly (readonly [x: number, y: number])[] {
  const angles = Array.from({ length: count }, (_, at) => (2 * Math.PI * at) / count);
  return angles.map((angle) => [radius * Math.sin(angle), -radius * Math.cos(angle)]);
}

/** Returns the attributes that make an SVG group act as a button, if selection is enabled. */
function buttonFor(id: string | undefined, { selected, onSelect }: Selection): object {
  if (id === undefined || onSelect === undefined) return {};
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    onSelect(id);
  };
  const onClick = (): void => onSelect(id);
  return {
    role: "button",
    tabindex: 0,
    "aria-label": id,
    "aria-pressed": id === selected,
    onClick,
    onKeyDown,
  };
}

function Mark({
  node,
  place,
  ...selection
}: Selection & { node: RingNode; place: Place | undefined }) {
  if (place === undefined) return null;
  const { id, role, title, notes, timer } = node;
  const { radius, side } = place;
  const [x, y] = {
    left: [-radius - 24, -8],
    right: [radius + 24, -8],
    above: [0, -radius - 18 - notes.length * LINE_HEIGHT],
    below: [0, radius + 30],
  }[side];
  const corners = CORNERS[role];
  const name = formatId(id);
  return (
    <g class={`node ${role}`} transform={`translate(${place.x} ${place.y})`}>
      <g {...buttonFor(id, selection)}>
        <circle class="halo" r={radius + 14} />
        {corners === undefined ? (
          <circle class="shape" r={radius - 3} />
        ) : (
          <polygon class="shape" points={cornersOf(corners, radius + 6).join(" ")} />
        )}
        {timer !== undefined && (
          <circle class="timer" r={radius + 6} pathLength={1} stroke-dasharray={`${timer} 1`} />
        )}
        <text class="id" font-size={radius * Math.min(0.52, 2.7 / name.length)}>
          {name}
        </text>
      </g>
      <text class={`words ${side}`} y={y}>
        <tspan x={x}>{title}</tspan>
        {notes.map((note, at) => (
          <tspan key={at} x={x} dy={LINE_HEIGHT}>
            {note}
          </tspan>
        ))}
      </text>
    </g>
  );
}

type LineProps = Selection & {
  readonly link: RingLink;
  readonly from: Place | undefined;
  readonly to: Place | undefined;
  /**
   * The x coordinate of the ring's centre, or undefined if there's no room for labels next to the
   * lines.
   */
  readonly centreX: number | undefined;
};

function Line({ link, from, to, centreX, ...selection }: LineProps) {
  if (from === undefined || to === undefined || from === to) return null;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const margin = from.radius + 16;
  const length = Math.max(1, Math.hypot(dx, dy) - 2 * margin);
  const degrees = (Math.atan2(dy, dx) * 180) / Math.PI;
  const transform = `translate(${from.x} ${from.y}) rotate(${degrees}) translate(${margin})`;
  const x = from.x + dx / 2;
  const isLevel = Math.abs(dy) < 1;
  const label = labelPlaceOf(x, isLevel ? undefined : centreX);
  return (
    <g class={`link ${link.kind}`} style={{ "--length": `${length - 10}px` }}>
      <g transform={transform} {...buttonFor(link.id, selection)}>
        <rect class="halo" y={-13} width={length} height={26} rx={13} />
        <line x2={length - 4} />
        {(link.kind === "messages" || link.kind === "votes") && (
          <>
            <path class="head" d={`M${length} 0l-12 -6v12z`} />
            <circle r={5} />
            <circle r={5} />
          </>
        )}
      </g>
      <text x={label.x} y={from.y + dy / 2 - (isLevel ? 14 : -4)} text-anchor={label.anchor}>
        {link.label}
      </text>
    </g>
  );
}

/**
 * Offsets a line's label away from the ring's centre, or centres it on `x` if `centreX` is
 * undefined.
 */
function labelPlaceOf(x: number, centreX: number | undefined) {
  if (centreX === undefined) return { x, anchor: "middle" };
  return x < centreX ? { x: x - 16, anchor: "end" } : { x: x + 16, anchor: "start" };
}
