// Tests the one consistency guarantee that claiming a ticket relies on, which is that a listing
// includes objects that the other node has just written. This doesn't hold if the nodes use
// separate gateways that cache listings, or separate copies of a bucket. In that case both nodes
// could win the same ticket and accept conflicting writes.

import type { Objects } from "./objects.ts";

/**
 * Returns true if each node can see an object that the other has just written. `newFolder` must
 * return an unused folder on every call. The caller has to delete the objects afterwards.
 */
export async function probe(
  [one, other]: readonly [Objects, Objects],
  newFolder: () => string,
): Promise<boolean> {
  // Test one direction at a time. A gateway may clear its entire cache whenever it handles a write,
  // so running both at once could hide stale listings.
  return (await sees(one, other, newFolder())) && sees(other, one, newFolder());
}

async function sees(reader: Objects, writer: Objects, folder: string): Promise<boolean> {
  // Prime the gateway's cache by listing the folder. We write an object first, because a gateway
  // might not cache a folder that doesn't exist.
  await reader.put(`${folder}probe-1`);
  await reader.list(folder);
  await writer.put(`${folder}probe-2`);
  const names = await reader.list(folder);
  return names.includes("probe-2");
}
