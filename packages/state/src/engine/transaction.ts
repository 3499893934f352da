// Checks each of a call's writes against the limits, encodes the value and passes the write on to
// `PendingState`.

import type { Data } from "../data/plain-data.ts";
import { encodeValue } from "../data/encoder.ts";
import { recordChecksum, recordSize } from "../store/record-store.ts";
import { stateFull, tooLarge } from "./failures.ts";
import type { PendingState } from "./pending-state.ts";
import type { PendingTable } from "./pending-table.ts";

/**
 * The limits that apply to one call. `usedEffectBytes` is the amount already used by earlier calls
 * in the same batch.
 */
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

/** The minimum overhead of an encoded write, on top of its table name, key and value. */
const WRITE_HEADER_BYTES = 4;

/**
 * Encoded values share pooled buffers, so one small value can keep its overwritten neighbours in
 * memory, and those don't count towards any limit. To bound this, once a call has overwritten this
 * many bytes of its own writes, we copy each new value into its own buffer.
 */
const MAX_OVERWRITTEN_BYTES = 1024 * 1024;

export class Transaction {
  readonly pending: PendingState;
  readonly elapsedMs: number;
  readonly allowance: Allowance;
  /** Set to false when the command finishes, which makes its table handles throw. */
  isOpen = true;
  /**
   * A lower bound on the size of the call's effects. It's checked on every write so that a runaway
   * command is stopped before it runs out of memory.
   */
  effectBytes = 0;
  #overwrittenBytes = 0;

  constructor(pending: PendingState, elapsedMs: number, allowance: Allowance) {
    this.pending = pending;
    this.elapsedMs = elapsedMs;
    this.allowance = allowance;
  }

  /**
   * Writes a record. If that would exceed a limit, throws `QUORATE_STATE_FULL` or
   * `QUORATE_TOO_LARGE` without changing anything.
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

  /** Deletes a key and returns true if it existed. May throw `QUORATE_TOO_LARGE`. */
  delete(table: PendingTable, key: string): boolean {
    if (table.get(key) === undefined) return false;
    this.#count(table, key, 0);
    this.pending.write(table, key, undefined);
    return true;
  }

  /** Throws `QUORATE_TOO_LARGE` if effects of this size would exceed the call's allowance. */
  checkEffectBytes(effectBytes: number): void {
    const { maxEffectBytes, usedEffectBytes } = this.allowance;
    if (usedEffectBytes + effectBytes > maxEffectBytes) throw tooLarge(maxEffectBytes);
  }

  #count(table: PendingTable, key: string, valueBytes: number): void {
    const earlier = table.pendingWrite(key);
    const isFirst = earlier?.before === undefined;
    // Only a call's last write to each key is logged, so don't count the value being overwritten.
    const overwrittenBytes = isFirst ? 0 : (earlier.record?.value.length ?? 0);
    const headerBytes = isFirst ? table.name.length + key.length + WRITE_HEADER_BYTES : 0;
    const addedBytes = headerBytes + valueBytes - overwrittenBytes;
    this.checkEffectBytes(this.effectBytes + addedBytes);
    this.effectBytes += addedBytes;
    this.#overwrittenBytes += overwrittenBytes;
  }
}
