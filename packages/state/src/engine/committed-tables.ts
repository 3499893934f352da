// The part of the engine that is equal on all nodes: the records and the change feed. Only
// committed effects and snapshots change it, and no code of the user runs here.

import { Decoder } from "../data/decoder.ts";
import { type Checksum, RecordStore } from "../store/record-store.ts";
import { ChangeFeed } from "./change-feed.ts";
import { readRevision, readTrailer, readWrite } from "./effects.ts";
import { RecentHashes } from "./recent-hashes.ts";

export class CommittedTables {
  readonly store: RecordStore = new RecordStore();
  readonly feed: ChangeFeed = new ChangeFeed();
  readonly hashes: RecentHashes = new RecentHashes();

  /** Commits effects that are not empty. Returns the checksum that the leader had after them. */
  commit(effects: Uint8Array, onWrite: (table: string, key: string) => void): Checksum {
    // `effects` may be a `Buffer`, whose `subarray` is half as fast as that of a `Uint8Array`.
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
