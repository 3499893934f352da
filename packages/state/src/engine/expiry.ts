// Deletes records whose TTL has expired. Only the leader does this, and it uses ordinary writes, so
// that every node, watch and change feed sees a record disappear at the same revision.

import type { EngineContext } from "./engine.ts";
import type { Deadline, PendingState } from "./pending-state.ts";

// A slice ends as soon as it reaches any of these three limits, to avoid blocking the event loop.
const SLICE_RECORDS = 1000;
const SLICE_KEY_UNITS = 128 * 1024;
/** The time that every node spends freeing a record is proportional to its size. */
const SLICE_BYTES = 8 * 1024 * 1024;

/** Deletes one slice of expired records as a single call. Returns the number of revisions used. */
export function expireSlice(pending: PendingState, { revision, elapsedMs }: EngineContext): number {
  const slice: Deadline[] = [];
  let keyUnits = 0;
  let sizeBytes = 0;
  for (const due of pending.dueRecords(elapsedMs)) {
    slice.push(due);
    keyUnits += due.key.length;
    sizeBytes += pending.table(due.table).get(due.key)?.sizeBytes ?? 0;
    const isFull =
      slice.length >= SLICE_RECORDS || keyUnits >= SLICE_KEY_UNITS || sizeBytes >= SLICE_BYTES;
    if (isFull) break;
  }
  for (const { table, key } of slice) {
    pending.write(pending.table(table), key, undefined);
  }
  pending.appendCallEffects(revision);
  pending.keepCall();
  return slice.length > 0 ? 1 : 0;
}
