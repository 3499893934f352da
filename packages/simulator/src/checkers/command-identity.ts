// The checkers identify a command by the array that its client has proposed, because two commands
// may have the same bytes. The entry of a forwarded command has another array: a view of the
// request that carried the command to the leader.

import { isSameBytes } from "./checker.ts";

const proposedByRequest = new WeakMap<ArrayBufferLike, Uint8Array>();

export function recordForwarding(bytes: { proposed: Uint8Array; request: Uint8Array }): void {
  proposedByRequest.set(bytes.request.buffer, bytes.proposed);
}

/** Returns the array that a client has proposed, for the data of an entry. */
export function asProposed(data: Uint8Array): Uint8Array {
  const proposed = data.byteOffset > 0 ? proposedByRequest.get(data.buffer) : undefined;
  return proposed !== undefined && isSameBytes(proposed, data) ? proposed : data;
}
