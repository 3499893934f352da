// The checkers identify a command by the array that its client has proposed, because two commands
// may have the same bytes. The entry of a forwarded command has another array: a view of the
// request that carried the command to the leader.

import { isSameBytes } from "./checker.ts";

/** The proposed arrays by the buffer of their request, and by their offset in it. */
const proposedByRequest = new WeakMap<ArrayBufferLike, Map<number, Uint8Array>>();

/** `sent` is the view of the request that has the command. */
export function recordForwarding({
  proposed,
  sent,
}: Record<"proposed" | "sent", Uint8Array>): void {
  const byOffset = proposedByRequest.get(sent.buffer) ?? new Map<number, Uint8Array>();
  byOffset.set(sent.byteOffset, proposed);
  proposedByRequest.set(sent.buffer, byOffset);
}

/** Returns the array that a client has proposed, for the data of an entry. */
export function asProposed(data: Uint8Array): Uint8Array {
  if (data.byteOffset === 0) return data;
  const proposed = proposedByRequest.get(data.buffer)?.get(data.byteOffset);
  return proposed !== undefined && isSameBytes(proposed, data) ? proposed : data;
}
