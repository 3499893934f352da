// The entries and snapshots that writer.ts writes. They depend only on the index, so a test can
// verify them after a crash.

import type { Entry } from "@quorate/contracts";

/** Returns the term of an entry. Terms are short, so that term and vote are written often. */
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
