// Two commands can contain the same bytes, so the checkers identify a command by the array object
// that its client proposed. Forwarding breaks that identity, because the entry's data becomes a
// view into the request sent to the leader. This module maps those views back to the original
// arrays.

import { isSameBytes } from "./checker.ts";

/**
 * The original arrays, keyed by the buffer of the request that forwarded them and then by their
 * offset in that buffer.
 */
const proposedByRequest = new WeakMap<ArrayBufferLike, Map<number, Uint8Array>>();

/** Records that `sent`, a view into a forwarding request, is a copy of the `proposed` command. */
export function recordForwarding({
  proposed,
  sent,
}: Record<"proposed" | "sent", Uint8Array>): void {
  proposedByRequest.getOrInsert(sent.buffer, new Map()).set(sent.byteOffset, proposed);
}

/** Given an entry's data, returns the array that the client originally proposed. */
export function asProposed(data: Uint8Array): Uint8Array {
  if (data.byteOffset === 0) return data;
  const proposed = proposedByRequest.get(data.buffer)?.get(data.byteOffset);
  return proposed !== undefined && isSameBytes(proposed, data) ? proposed : data;
}
