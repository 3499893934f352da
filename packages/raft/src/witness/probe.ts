// Tests the one property on which a claim depends: a listing shows what the other node has just
// stored. Two gateways that cache their listings lack it, and so do two copies of a bucket. Both
// nodes would then win the same ticket, and accept different writes.

import type { Objects } from "./objects.ts";

/** True if each node sees an object of the other. `newFolder` returns an unused folder. */
export async function probe(
  [one, other]: readonly [Objects, Objects],
  newFolder: () => string,
): Promise<boolean> {
  // Not in parallel, because a gateway may clear its whole cache at each write of its own.
  return (await sees(one, other, newFolder())) && sees(other, one, newFolder());
}

async function sees(reader: Objects, writer: Objects, folder: string): Promise<boolean> {
  // These two requests fill the cache. A gateway may not cache a folder that does not exist.
  await reader.put(`${folder}probe-1`);
  await reader.list(folder);
  await writer.put(`${folder}probe-2`);
  const names = await reader.list(folder);
  await reader.delete(`${folder}probe-1`);
  await writer.delete(`${folder}probe-2`);
  return names.includes("probe-2");
}

/**
 * Rejects unless each node may store and delete. A full quota still allows listings. The keys stay
 * the same, so that a bucket that refuses deletions does not fill up.
 */
export async function checkAccess(nodes: readonly Objects[], folder: string): Promise<void> {
  const pathOf = (position: number) => `${folder}probe-${position + 1}`;
  await Promise.all(nodes.map((node, position) => node.put(pathOf(position))));
  await Promise.all(nodes.map((node, position) => node.delete(pathOf(position))));
}
