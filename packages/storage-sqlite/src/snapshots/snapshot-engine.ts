// The snapshots in SQL, run by the worker. Content is stored in blocks, whose keys and checksums include their snapshot and
// number. Blocks are inserted one by one; the row of state then makes them the latest snapshot. All other blocks belong to
// unfinished or replaced snapshots.

import { crc32 } from "node:zlib";
import type { ChecksummedSnapshot } from "@quorate/contracts";
import { Database, type DatabasePlace } from "../database/database.ts";
import { blockBytes, snapshotDatabase } from "../database/formats.ts";

/** Identifies a snapshot in the database. `id` is random, so that blocks of two snapshots cannot be mixed. */
type SnapshotKey = { readonly number: number; readonly id: string };

/** A complete snapshot. */
export type InstalledSnapshot = { readonly key: SnapshotKey; readonly stored: ChecksummedSnapshot };

/** Maximum number of blocks of a snapshot: a tebibyte. */
const maxBlocks = 2 ** 24;
const ofSnapshot = "FROM blocks WHERE block_id >= ? AND block_id < ?";

/** An open snapshot database. Each change is a transaction of its own, and durable when its method returns. */
export class SnapshotEngine {
  readonly #database: Database;

  constructor(place: DatabasePlace) {
    this.#database = new Database(snapshotDatabase, place, { latest: null });
  }

  /** Verifies the whole latest snapshot, then deletes all other blocks. */
  load(): InstalledSnapshot | undefined {
    // The checksum proves that this class wrote the state.
    const { latest } = this.#database.getState() as { readonly latest: InstalledSnapshot | null };
    if (latest !== null) this.#verify(latest);
    const kept = latest === null ? [0, 0] : blockIds(latest.key);
    this.#database.statement("DELETE FROM blocks WHERE block_id < ? OR block_id >= ?").run(...kept);
    return latest ?? undefined;
  }

  append(key: SnapshotKey, blockNumber: number, data: Uint8Array): void {
    const insert = this.#database.statement(
      "INSERT INTO blocks (block_id, checksum, data) VALUES (?, ?, ?)",
    );
    insert.run(blockIds(key)[0] + blockNumber, blockChecksum(key, blockNumber, data), data);
  }

  install(latest: InstalledSnapshot): void {
    this.#database.putState({ latest });
  }

  forget(key: SnapshotKey): void {
    this.#database.statement(`DELETE ${ofSnapshot}`).run(...blockIds(key));
  }

  /** The range must be within the content. */
  read(
    key: SnapshotKey,
    range: { readonly offsetBytes: number; readonly lengthBytes: number },
  ): Uint8Array {
    const { offsetBytes, lengthBytes } = range;
    const bytes = new Uint8Array(lengthBytes);
    for (let done = 0; done < lengthBytes; ) {
      const at = offsetBytes + done;
      const start = at % blockBytes;
      const part = this.#block(key, Math.floor(at / blockBytes)).subarray(
        start,
        start + lengthBytes - done,
      );
      if (part.length === 0)
        throw this.#database.corrupt(`content at ${at}`, "the end of its block");
      bytes.set(part, done);
      done += part.length;
    }
    return bytes;
  }

  close(): void {
    this.#database.close();
  }

  #verify({ key, stored }: InstalledSnapshot): void {
    const expected = Math.ceil(stored.sizeBytes / blockBytes);
    const { blocks } =
      this.#database.statement(`SELECT count(*) AS blocks ${ofSnapshot}`).get(...blockIds(key)) ??
      {};
    if (blocks !== expected)
      throw this.#database.corrupt(`${expected} blocks of the latest snapshot`, String(blocks));
    let checksum = 0;
    let sizeBytes = 0;
    for (let blockNumber = 0; blockNumber < expected; blockNumber += 1) {
      const data = this.#block(key, blockNumber);
      checksum = crc32(data, checksum);
      sizeBytes += data.length;
    }
    if (sizeBytes === stored.sizeBytes && checksum === stored.checksum) return;
    throw this.#database.corrupt(
      `${stored.sizeBytes} bytes with checksum ${stored.checksum}`,
      `${sizeBytes} bytes with checksum ${checksum}`,
    );
  }

  #block(key: SnapshotKey, blockNumber: number): Uint8Array {
    const select = this.#database.statement("SELECT checksum, data FROM blocks WHERE block_id = ?");
    const { checksum, data } = select.get(blockIds(key)[0] + blockNumber) ?? {};
    if (data instanceof Uint8Array && checksum === blockChecksum(key, blockNumber, data))
      return data;
    const found = data === undefined ? "no such row" : "other bytes";
    throw this.#database.corrupt(`block ${blockNumber} as it was written`, found);
  }
}

/** Returns the keys of a snapshot's blocks, from `first` inclusive to `end` exclusive. */
function blockIds({ number }: SnapshotKey): [first: number, end: number] {
  return [number * maxBlocks, (number + 1) * maxBlocks];
}

function blockChecksum({ id }: SnapshotKey, blockNumber: number, data: Uint8Array): number {
  return crc32(data, crc32(`${id} ${blockNumber}`));
}
