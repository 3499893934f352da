// Layout helpers for the cluster diagram. One unit is roughly one pixel on a small phone.
import type { NodeId } from "@quorate/core";
import type { Cluster } from "../../cluster/cluster.ts";

export const WIDTH = 330;
export const HEIGHT = 260;
export const NODE_RADIUS = 32;

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle centred on `x` and `y`. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** One layout per cluster size. The client's position comes first, then the nodes' clockwise. */
const layouts = [
  { x: [50, 270], y: [130, 130] },
  { x: [30, 230, 230], y: [42, 42, 216] },
  { x: [30, 205, 288, 100], y: [42, 42, 216, 216] },
  { x: [30, 110, 288, 288, 110], y: [130, 42, 42, 216, 216] },
  { x: [30, 185, 292, 236, 112, 38], y: [32, 42, 125, 218, 218, 132] },
  { x: [30, 160, 250, 295, 250, 160, 115], y: [42, 42, 42, 130, 218, 218, 130] },
];

export function placeOf({ nodes }: Cluster, id: NodeId): Point {
  return placeIn(nodes.length, 1 + nodes.findIndex((node) => node.id === id));
}

export function boxOfClient({ nodes }: Cluster): Box {
  return { ...placeIn(nodes.length, 0), width: 54, height: 40 };
}

export function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

export function distance(from: Point, to: Point): number {
  return Math.sqrt((to.x - from.x) ** 2 + (to.y - from.y) ** 2);
}

/**
 * Returns the line between the edges of two nodes, offset to one side so that messages going in
 * opposite directions don't overlap.
 */
export function lane(from: Point, to: Point, offset: number): readonly [Point, Point] {
  const length = distance(from, to);
  const aside = ({ x, y }: Point) => ({
    x: x + (offset * (to.y - from.y)) / length,
    y: y - (offset * (to.x - from.x)) / length,
  });
  const rim = (NODE_RADIUS + 7) / length;
  return [aside(between(from, to, rim)), aside(between(from, to, 1 - rim))];
}

/**
 * Returns the position of a link's button. With an even number of nodes, long links cross at their
 * midpoints, so their buttons are moved off-centre.
 */
export function dotOf({ nodes }: Cluster, one: Point, other: Point): Point {
  const mayCross = nodes.length % 2 === 0 && distance(one, other) >= 180;
  return between(one, other, mayCross ? 0.4 : 0.5);
}

/** Returns the free position closest to `wanted`, or undefined if the diagram is full. */
export function freePlace(wanted: Box, taken: readonly Box[]): Box | undefined {
  const { width, height } = wanted;
  let best: Box | undefined;
  for (let y = height / 2; y <= HEIGHT - height / 2; y += 4) {
    for (let x = width / 2; x <= WIDTH - width / 2; x += 4) {
      const box = { x, y, width, height };
      const isNearer = best === undefined || distance(box, wanted) < distance(best, wanted);
      if (isNearer && !taken.some((other) => touches(box, other))) best = box;
    }
  }
  return best;
}

function touches(one: Box, other: Box): boolean {
  const gapX = Math.abs(one.x - other.x) - (one.width + other.width) / 2;
  const gapY = Math.abs(one.y - other.y) - (one.height + other.height) / 2;
  return gapX < 2 && gapY < 2;
}

function placeIn(size: number, at: number): Point {
  const layout = layouts[size - 1];
  return { x: layout?.x[at] ?? 0, y: layout?.y[at] ?? 0 };
}
