// Recognises a follower's own commands by their bytes, until the leader has reported their indexes.
// Otherwise one forwarded proposal would make a follower that catches up copy every result.

import type { CommittedCommand } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";

/** The commands with one checksum. Their entries will have higher indexes than `afterIndex`. */
type Group = { count: number; readonly afterIndex: number };

export class SentCommands {
  /** A collision of checksums costs only a needless copy. */
  readonly #byChecksum = new Map<number, Group>();

  /** Returns the checksum for {@link delete}. */
  add(data: Uint8Array, afterIndex: number): number {
    const checksum = crc32(data);
    const group = this.#byChecksum.get(checksum);
    if (group === undefined) this.#byChecksum.set(checksum, { count: 1, afterIndex });
    else group.count += 1;
    return checksum;
  }

  delete(checksum: number): void {
    const group = this.#byChecksum.get(checksum);
    if (group !== undefined && group.count > 1) group.count -= 1;
    else this.#byChecksum.delete(checksum);
  }

  mayInclude({ index, data }: CommittedCommand): boolean {
    if (this.#byChecksum.size === 0) return false;
    const group = this.#byChecksum.get(crc32(data));
    return group !== undefined && index > group.afterIndex;
  }
}
