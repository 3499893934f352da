// Splits an effect batch into fragments that each fit in a log entry, and reassembles them.

import { snapshotBytes } from "@quorate/contracts/internal";
import { type BatchName, type Fragment, isSameName } from "./entries.ts";

export function split(name: BatchName, bytes: Uint8Array, fragmentBytes: number): Fragment[] {
  const fragments: Fragment[] = [];
  for (let start = 0; start < bytes.length; start += fragmentBytes) {
    const end = start + fragmentBytes;
    const isLast = end >= bytes.length;
    fragments.push({
      type: "fragment",
      name,
      position: fragments.length,
      isLast,
      bytes: bytes.subarray(start, end),
    });
  }
  return fragments;
}

export function join(fragments: readonly Fragment[]): Uint8Array {
  return snapshotBytes(fragments.map(({ bytes }) => bytes));
}

/** Buffers a batch's fragments until the last one is applied. */
export class FragmentAssembler {
  #fragments: readonly Fragment[] = [];

  get fragments(): readonly Fragment[] {
    return this.#fragments;
  }

  /**
   * Adds a fragment. Returns all of the batch's fragments if it's now complete, or undefined
   * otherwise.
   *
   * A batch with a missing fragment never completes. This can happen if the proposal for one
   * fragment is rejected but the next one commits.
   */
  add(fragment: Fragment): readonly Fragment[] | undefined {
    const previous = this.#fragments.at(-1);
    const continues =
      previous?.position === fragment.position - 1 && isSameName(previous.name, fragment.name);
    const fragments = continues ? [...this.#fragments, fragment] : [fragment];
    const isGapless = continues || fragment.position === 0;
    this.#fragments = isGapless && !fragment.isLast ? fragments : [];
    return isGapless && fragment.isLast ? fragments : undefined;
  }

  discard(): void {
    this.#fragments = [];
  }
}
