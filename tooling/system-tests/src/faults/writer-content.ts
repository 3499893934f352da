// Generates the entries and snapshots that writer.ts writes. Their content depends only on the
// index, so that a test can verify them after a crash.

import type { Entry } from "@quorate/contracts";

/** Returns an entry's term. Terms are kept short so that the term and vote are persisted often. */
export function termAt(index: number): number {
  return 1 + Math.floor(index / 20);
}

export function entryAt(index: number): Entry {
  const bytes = (index * 7919) % (index % 50 === 0 ? 40_000 : 700);
  const data = new Uint8Array(bytes);
  for (let at = 0; at < bytes; at += 1) data[at] = (index * 31 + at * 7) & 255;
  return { index, term: termAt(index), kind: "command", data };
}

export function snapshotAt(index: number): Uint8Array {
  return new TextEncoder().encode(`everything up to ${index};`.repeat(1000));
}
