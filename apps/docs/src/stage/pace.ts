// How fast a story runs. A real election takes a tenth of a second, which no reader could follow.
import type { Cluster } from "../cluster/cluster.ts";
import { kindOf } from "../cluster/packet.ts";

/** The factors that a reader can choose. */
export const speeds = [0.25, 0.5, 1, 2, 4] as const;

/** The time between two pictures for a reader who prefers reduced motion. */
export const STILL_MS = 900;

/** Returns the real milliseconds that show one millisecond of the cluster. */
export function slowdown({ network }: Cluster): number {
  const isRoutine = network.packets.every(({ message }) => kindOf(message).startsWith("heartbeat"));
  return isRoutine ? 22 : 55;
}

/** Returns the milliseconds that a reader needs for a caption and a look at the picture. */
export function readingMs(caption: string): number {
  const chineseCharacters = caption.match(/\p{sc=Han}/gu)?.length ?? 0;
  return 1_500 + 50 * caption.length + 110 * chineseCharacters;
}
