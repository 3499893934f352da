// Controls playback speed. A real election takes about 100 ms, which is far too fast to follow.
import type { Cluster } from "../cluster/cluster.ts";
import { kindOf } from "../cluster/packet.ts";

/** The playback speed multipliers that the reader can choose from. */
export const speeds = [0.25, 0.5, 1, 2, 4] as const;

/** The delay between still frames when the reader prefers reduced motion. */
export const STILL_MS = 900;

/** Returns how many real milliseconds to spend on each millisecond of virtual time. */
export function slowdown({ network }: Cluster): number {
  const isRoutine = network.packets.every(({ message }) => kindOf(message).startsWith("heartbeat"));
  return isRoutine ? 22 : 55;
}

/** Estimates how many milliseconds it takes to read a caption and look at the diagram. */
export function readingMs(caption: string): number {
  const chineseCharacters = caption.match(/\p{sc=Han}/gu)?.length ?? 0;
  return 1_500 + 50 * caption.length + 110 * chineseCharacters;
}
