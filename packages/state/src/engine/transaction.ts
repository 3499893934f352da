// Checks each write of one call against the limits, encodes its value, and passes it to
// `PendingState`.

import type { Data } from "../data/plain-data.ts";
import { encodeValue } from "../data/encoder.ts";
import { recordChecksum, recordSize } from "../store/record-store.ts";
import { stateFull, tooLarge } from "./failures.ts";
import type { PendingState } from "./pending-state.ts";
import type { PendingTable } from "./pending-table.ts";

/** The limits of one call. The earlier calls of its batch have used `usedEffectBytes`. */
export type Allowance = {
  readonly maxStateBytes: number;
  readonly maxEffectBytes: number;
  readonly usedEffectBytes: number;
};

/** The allowance for writes that must succeed even if the state is full. */
export const unlimited: Allowance = {
  maxStateBytes: Infinity,
  maxEffectBytes: Infinity,
  usedEffectBytes: 0,
};

type NewRecord = { readonly data: Data; readonly deadlineMs: number | undefined };

/** The least bytes that a write needs besides its table name, key and value. */
const WRITE_HEADER_BYTES = 4;

/**
 * Encoded values share buffers, so a small value keeps its overwritten neighbours in memory. No
 * limit counts overwritten values. Once a call has overwritten this many bytes of its own writes,
 * each further value is copied into a buffer of its own.
 */
const MAX_OVERWRITTEN_BYTES = 1024 * 1024;

export class Transaction {
  readonly pending: PendingState;
  readonly elapsedMs: number;
  readonly allowance: Allowance;
  /** False once the command has ended. Its tables then throw. */
  isOpen = true;
  /**
   * A lower bound on the size of the call's effects. Checking it at each write stops a command
   * before its writes exhaust the memory.
   */
  effectBytes = 0;
  #overwrittenBytes = 0;

  constructor(pending: PendingState, elapsedMs: number, allowance: Allowance) {
    this.pending = pending;
    this.elapsedMs = elapsedMs;
    this.allowance = allowance;
  }

  /**
   * Writes a record. Throws `QUORATE_STATE_FULL` or `QUORATE_TOO_LARGE` before it changes anything.
   */
  set(table: PendingTable, key: string, { data, deadlineMs }: NewRecord): void {
    const encoded = encodeValue(data);
    const value = this.#overwrittenBytes > MAX_OVERWRITTEN_BYTES ? encoded.slice() : encoded;
    const sizeBytes = recordSize(key, value.length, deadlineMs !== undefined);
    const growthBytes = sizeBytes - (table.get(key)?.sizeBytes ?? 0);
    const { maxStateBytes } = this.allowance;
    if (growthBytes > 0 && this.pending.sizeBytes + growthBytes > maxStateBytes) {
      throw stateFull(maxStateBytes);
    }
    this.#count(table, key, value.length);
    const checksum = recordChecksum(table.name, key, value, deadlineMs);
    this.pending.write(table, key, { key, value, deadlineMs, sizeBytes, checksum });
  }

  /** Returns true if the key had a value. Throws `QUORATE_TOO_LARGE`. */
  delete(table: PendingTable, key: string): boolean {
    if (table.get(key) === undefined) return false;
    this.#count(table, key, 0);
    this.pending.write(table, key, undefined);
    return true;
  }

  /** Throws `QUORATE_TOO_LARGE` unless the call may have effects of this size. */
  checkEffectBytes(effectBytes: number): void {
    const { maxEffectBytes, usedEffectBytes } = this.allowance;
    if (usedEffectBytes + effectBytes > maxEffectBytes) throw tooLarge(maxEffectBytes);
  }

  #count(table: PendingTable, key: string, valueBytes: number): void {
    const earlier = table.pendingWrite(key);
    const isFirst = earlier?.before === undefined;
    // Only the last write of a key in a call is logged.
    const overwrittenBytes = isFirst ? 0 : (earlier.record?.value.length ?? 0);
    const headerBytes = isFirst ? table.name.length + key.length + WRITE_HEADER_BYTES : 0;
    const addedBytes = headerBytes + valueBytes - overwrittenBytes;
    this.checkEffectBytes(this.effectBytes + addedBytes);
    this.effectBytes += addedBytes;
    this.#overwrittenBytes += overwrittenBytes;
  }
}
