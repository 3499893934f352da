// Splits a batch into entries, and joins them again.

import { snapshotBytes } from "@quorate/contracts/internal";
import { type BatchName, isSameName, type Part } from "./entries.ts";

export function split(name: BatchName, bytes: Uint8Array, partBytes: number): Part[] {
  const parts: Part[] = [];
  for (let start = 0; start < bytes.length; start += partBytes) {
    const end = start + partBytes;
    const isLast = end >= bytes.length;
    parts.push({
      type: "part",
      name,
      position: parts.length,
      isLast,
      bytes: bytes.subarray(start, end),
    });
  }
  return parts;
}

export function join(parts: readonly Part[]): Uint8Array {
  const [first, second] = parts;
  if (first !== undefined && second === undefined) return first.bytes;
  return snapshotBytes(parts.map(({ bytes }) => bytes));
}

/** The applied parts of a batch whose last part is not applied yet. */
export class UnfinishedBatch {
  #parts: readonly Part[] = [];

  get parts(): readonly Part[] {
    return this.#parts;
  }

  /**
   * Returns all parts of a batch when its last part is added. A batch with a gap never completes:
   * the proposal of one part can be rejected while the next one commits.
   */
  add(part: Part): readonly Part[] | undefined {
    const previous = this.#parts.at(-1);
    const continues =
      previous?.position === part.position - 1 && isSameName(previous.name, part.name);
    const parts = continues ? [...this.#parts, part] : [part];
    const isGapless = continues || part.position === 0;
    this.#parts = isGapless && !part.isLast ? parts : [];
    return isGapless && part.isLast ? parts : undefined;
  }

  discard(): void {
    this.#parts = [];
  }
}
