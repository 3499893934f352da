// The part of the engine that's identical on every node: the records and the change feed. It's only
// modified by committed effects and snapshots, and never runs user code.

import { Decoder } from "../data/decoder.ts";
import { type Checksum, RecordStore } from "../store/record-store.ts";
import { ChangeFeed } from "./change-feed.ts";
import { readRevision, readTrailer, readWrite } from "./effects.ts";
import { RecentHashes } from "./recent-hashes.ts";

export class CommittedTables {
  readonly store: RecordStore = new RecordStore();
  readonly feed: ChangeFeed = new ChangeFeed();
  readonly hashes: RecentHashes = new RecentHashes();

  /**
   * Commits a non-empty batch of effects. Returns the checksum that the leader's state had after
   * the same effects.
   */
  commit(effects: Uint8Array, onWrite: (table: string, key: string) => void): Checksum {
    // `effects` may be a `Buffer`. Convert it to a plain `Uint8Array`, whose `subarray` is twice as
    // fast.
    const bytes = new Uint8Array(effects.buffer, effects.byteOffset, effects.length);
    const reader = new Decoder(bytes);
    for (;;) {
      const start = reader.offset;
      const revision = readRevision(reader);
      if (revision === undefined) break;
      for (let count = reader.wholeNumber(1); count > 0; count -= 1) {
        const { table, key, value, deadlineMs } = readWrite(reader);
        if (value === undefined) {
          this.store.table(table).delete(key);
        } else {
          this.store.table(table).set(key, value, deadlineMs);
        }
        onWrite(table, key);
      }
      this.feed.append(revision, bytes.subarray(start, reader.offset));
    }
    const { checksum, feedBytes } = readTrailer(reader);
    this.feed.trim(feedBytes);
    this.hashes.add(this.feed.lastRevision, this.store.checksum);
    return checksum;
  }
}
