// Splits a batch into entries, and joins them again.

import { snapshotBytes } from "@quorate/contracts/internal";
import { type BatchName, isSameName, type Fragment } from "./entries.ts";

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
  const [first, second] = fragments;
  if (first !== undefined && second === undefined) return first.bytes;
  return snapshotBytes(fragments.map(({ bytes }) => bytes));
}

/** The applied fragments of a batch whose last fragment is not applied yet. */
export class FragmentAssembler {
  #fragments: readonly Fragment[] = [];

  get fragments(): readonly Fragment[] {
    return this.#fragments;
  }

  /**
   * Returns all fragments of a batch when its last fragment is added. A batch with a gap never
   * completes: the proposal of one fragment can be rejected while the next one commits.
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
