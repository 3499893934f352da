// Remembers the state hash after each recent commit. Under load, two nodes are rarely at the same
// revision, so they compare their hashes at an earlier one.

import type { Checksum } from "../store/checksum.ts";
import { describeChecksum } from "./effects.ts";

/** Enough for several seconds of commits on a busy leader. */
const CAPACITY = 16_384;

export class RecentHashes {
  // Use a ring buffer of plain numbers. If we allocated an object per commit, it would live long
  // enough to be promoted to V8's old generation.
  readonly #revisions: number[] = [];
  readonly #firstLanes: number[] = [];
  readonly #secondLanes: number[] = [];
  #next = 0;

  add(revision: number, checksum: Checksum): void {
    this.#revisions[this.#next] = revision;
    this.#firstLanes[this.#next] = checksum[0];
    this.#secondLanes[this.#next] = checksum[1];
    this.#next = (this.#next + 1) % CAPACITY;
  }

  at(revision: number): string | undefined {
    const slot = this.#revisions.lastIndexOf(revision);
    const first = this.#firstLanes[slot];
    const second = this.#secondLanes[slot];
    if (first === undefined || second === undefined) return undefined;
    return describeChecksum([first, second]);
  }
}
