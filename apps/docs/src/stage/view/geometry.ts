// Where things are in the picture. All coordinates are percentages of its width and its height.
import type { NodeId } from "@quorate/core";
import type { Cluster } from "../../cluster/cluster.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The places of the nodes by the size of the cluster, clockwise. */
const layouts = [
  [[50, 50]],
  [
    [15, 50],
    [85, 50],
  ],
  [
    [50, 17],
    [86, 80],
    [14, 80],
  ],
  [
    [15, 16],
    [85, 16],
    [85, 84],
    [15, 84],
  ],
  [
    [50, 14],
    [88, 41],
    [76, 86],
    [24, 86],
    [12, 41],
  ],
  [
    [30, 14],
    [70, 14],
    [88, 50],
    [70, 86],
    [30, 86],
    [12, 50],
  ],
] as const;

export function placeOf({ nodes }: Cluster, id: NodeId): Point {
  const at = nodes.findIndex((node) => node.id === id);
  const [x, y] = layouts[nodes.length - 1]?.[at] ?? [50, 50];
  return { x, y };
}

export function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Returns the place of a link's dot. Links that cross in the centre have their dots beside it. */
export function dotOf(one: Point, other: Point): Point {
  const middle = between(one, other, 0.5);
  const isDiagonal = middle.x === 50 && middle.y === 50 && one.y !== other.y;
  return isDiagonal ? between(one, other, 0.34) : middle;
}

/** Returns the direction from one point to another, in radians. */
export function angleOf(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}

/** Returns 1 for a label on the right of a packet's way, or -1 if it would leave the picture. */
export function labelSide({ x }: Point, angle: number): 1 | -1 {
  const labelCentre = x - 15 * Math.sin(angle);
  return labelCentre > 12 && labelCentre < 88 ? 1 : -1;
}

export function styleAt({ x, y }: Point): { left: string; top: string } {
  return { left: `${x}%`, top: `${y}%` };
}
