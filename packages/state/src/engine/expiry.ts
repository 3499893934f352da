// Deletes the records whose time to live has ended. Only the leader does this, with ordinary
// writes. So all nodes, watches and change feeds see a record disappear at the same revision.

import type { EngineContext } from "./engine.ts";
import type { Deadline, PendingState } from "./pending-state.ts";

// A slice ends at the first of these three limits, so that it does not block the event loop.
const SLICE_RECORDS = 1000;
const SLICE_KEY_UNITS = 128 * 1024;
/** Freeing a record takes time in proportion to its size, on every node. */
const SLICE_BYTES = 8 * 1024 * 1024;

/** Deletes one slice of the records that are due, as one call. Returns the revisions used. */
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
