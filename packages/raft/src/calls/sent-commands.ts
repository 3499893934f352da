// Lets a follower recognize its own forwarded commands by checksum until the leader reports their
// indexes. Without this, a single forwarded proposal would force a follower that's catching up to
// copy every result.

import type { CommittedCommand } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";

/** The in-flight commands that share a checksum. Their entries will all come after `afterIndex`. */
type Group = { count: number; readonly afterIndex: number };

export class SentCommands {
  /** Checksum collisions are harmless; they only cause an unnecessary copy. */
  readonly #byChecksum = new Map<number, Group>();

  /** Records a command and returns its checksum, to be passed to {@link delete} later. */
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
