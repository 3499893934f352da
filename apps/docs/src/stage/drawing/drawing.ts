// Lays out the cluster diagram as plain data, so that it can be rendered both as interactive HTML
// on the site and as SVG for docs/raft.md.
import type { NodeId, Role } from "@quorate/core";
import type { Node } from "../../cluster/cluster.ts";
import type { Driver } from "../../cluster/driver.ts";
import { type Arrow, arrowsOf } from "./arrows.ts";
import {
  between,
  type Box,
  boxOfClient,
  distance,
  dotOf,
  freePlace,
  NODE_RADIUS,
  placeOf,
  type Point,
} from "./geometry.ts";
import type { Moment } from "./moment.ts";
import { columnsOf } from "./words.ts";

/** Labels use a monospace font so that we can calculate their size without a browser. */
const COLUMN_WIDTH = 6.4;
export const LINE_HEIGHT = 12;
/**
 * If a label would end up further than this from its arrow, we shorten it so that it can fit
 * closer. Otherwise it might appear to belong to a different arrow.
 */
const MAX_LABEL_DISTANCE = 85;
/** How far a label can move to avoid covering arrows. If that isn't enough, it may overlap them. */
const NEARBY = 55;

export interface DrawnNode extends Point {
  readonly id: NodeId;
  readonly role: Role | "stopped";
  readonly lines: readonly string[];
  readonly badge: string | undefined;
  readonly hasLease: boolean;
  /** The time left on the election timer, as a fraction of the maximum timeout. */
  readonly timerShare: number;
}

export interface DrawnLink {
  readonly ids: readonly [NodeId, NodeId];
  readonly from: Point;
  readonly to: Point;
  readonly dot: Point;
  readonly isCut: boolean;
}

export interface Label extends Arrow {
  readonly box: Box;
}

export function drawingOf(moment: Moment) {
  const client = boxOfClient(moment.cluster);
  const nodes = moment.cluster.nodes.map((node) => drawNode(node, moment));
  const links = nodes.flatMap((from, at) => {
    return nodes.slice(at + 1).map((to) => drawLink(from, to, moment));
  });
  const arrows = arrowsOf(moment);
  const taken = [
    client,
    ...nodes.flatMap(boxesOf),
    ...links.filter(({ isCut }) => isCut || nodes.length <= 3).map(({ dot }) => square(dot, 12)),
    ...arrows.map(({ middle, head, isLost }) => square(isLost ? head : middle, 10)),
  ];
  const ways = arrows.flatMap(boxesAlong);
  const labels: Label[] = [];
  for (const arrow of arrows) {
    const occupied = [...taken, ...labels.map(({ box }) => box)];
    const label = placeNearby(arrow, [...occupied, ...ways]) ?? placeLabel(arrow, occupied);
    if (label !== undefined) labels.push(label);
  }
  return { client, nodes, links, arrows, labels };
}

function drawNode({ id, driver, disk }: Node, moment: Moment): DrawnNode {
  const { cluster, now, known, texts } = moment;
  const role = driver?.raft.status().role ?? "stopped";
  const isNamed = role === "stopped" || known.includes(role === "leader" ? "leader" : "follower");
  const hasTimer = driver !== undefined && role !== "leader" && known.includes("timer");
  const term = known.includes("term") ? [texts.term(disk.hardState.term)] : [];
  return {
    ...placeOf(cluster, id),
    id,
    role: isNamed ? role : "follower",
    lines: [isNamed ? texts.roles[role] : texts.node, ...term],
    badge: driver && badgeOf(driver, moment),
    hasLease: known.includes("leader lease") && driver?.isBoundByLease === true,
    timerShare: hasTimer ? (driver.timerMs - (now - cluster.now)) / driver.maxTimeoutMs : 0,
  };
}

/** Returns the node's badge text: its vote during an election, and its value of `x` otherwise. */
function badgeOf({ raft, service }: Driver, { known, texts }: Moment): string {
  const { id, role, votedFor, leaderId } = raft.status();
  const isElectionOpen = role === "follower" && leaderId === undefined;
  const isVoter = isElectionOpen && votedFor !== undefined && votedFor !== id;
  if (isVoter && known.includes("RequestVote")) return texts.votedFor(votedFor);
  return `x = ${service.state.x}`;
}

function drawLink(from: DrawnNode, to: DrawnNode, { cluster }: Moment): DrawnLink {
  const ids = [from.id, to.id] as const;
  return { ids, from, to, dot: dotOf(cluster, from, to), isCut: cluster.network.isCut(...ids) };
}

function boxesOf({ x, y, badge = "", hasLease }: DrawnNode): readonly Box[] {
  const lease = hasLease ? [{ x, y: y - NODE_RADIUS, width: 44, height: 18 }] : [];
  return [
    square({ x, y }, 2 * NODE_RADIUS),
    boxAround({ x, y: y + NODE_RADIUS }, [badge]),
    ...lease,
  ];
}

/** Reserves space along the arrow's full path, so that labels don't shift as the arrow grows. */
function boxesAlong({ tail, middle }: Arrow): readonly Box[] {
  return [0, 0.33, 0.67, 1.33, 1.67, 2].map((share) => square(between(tail, middle, share), 4));
}

/** Places a label without shortening it. Returns undefined if there's no room near its arrow. */
function placeNearby(arrow: Arrow, taken: readonly Box[]): Label | undefined {
  const box = freePlace(boxAround(arrow.beside, arrow.lines), taken);
  return box && distance(box, arrow.beside) <= NEARBY ? { ...arrow, box } : undefined;
}

function placeLabel(arrow: Arrow, taken: readonly Box[]): Label | undefined {
  const { beside, lines } = arrow;
  const box = freePlace(boxAround(beside, lines), taken);
  const isNear = box !== undefined && distance(box, beside) <= MAX_LABEL_DISTANCE;
  const canShrink = arrow.packet !== undefined && lines.length > 1;
  if (!isNear && canShrink) return placeLabel({ ...arrow, lines: lines.slice(0, -1) }, taken);
  return box && { ...arrow, box };
}

export function boxAround({ x, y }: Point, lines: readonly string[]): Box {
  const width = Math.ceil(COLUMN_WIDTH * Math.max(...lines.map(columnsOf))) + 8;
  return { x, y, width, height: LINE_HEIGHT * lines.length + 6 };
}

function square({ x, y }: Point, side: number): Box {
  return { x, y, width: side, height: side };
}
