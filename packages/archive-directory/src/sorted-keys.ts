// Sorts a folder's keys lazily, using memory proportional to the number of keys the caller
// consumes.
//
// File systems return names in arbitrary order, so finding even the first key takes a full scan.
// Each scan keeps only the smallest keys not yet returned, and the number kept grows each time, so
// 600,000 keys take just four scans.

import { setImmediate } from "node:timers/promises";

/** Enough to cover the segments between two snapshots when the state is small. */
const FIRST_COUNT = 2500;
const GROWTH_FACTOR = 8;
/**
 * Sorting more keys than this at once could block the event loop long enough to trigger an
 * election.
 */
const SORTED_AT_ONCE = 5000;

type Scan = () => AsyncIterable<string>;

export async function* sortedKeys(scan: Scan): AsyncIterable<string> {
  let after: string | undefined = "";
  for (let count = FIRST_COUNT; after !== undefined; count *= GROWTH_FACTOR) {
    const page: Page = await pageAfter(scan, after, count);
    yield* inOrder(page.keys);
    after = page.limit;
  }
}

/** The unsorted keys up to and including `limit`, which is undefined on the last page. */
type Page = { readonly keys: string[]; readonly limit: string | undefined };

async function pageAfter(scan: Scan, after: string, count: number): Promise<Page> {
  let page: Page = { keys: [], limit: undefined };
  for await (const key of scan()) {
    if (key <= after || (page.limit !== undefined && key > page.limit)) continue;
    page.keys.push(key);
    if (page.keys.length === 2 * count) page = await shorten(page, count);
  }
  return page;
}

async function shorten(page: Page, count: number): Promise<Page> {
  const keys: string[] = [];
  for await (const key of inOrder(page.keys)) {
    keys.push(key);
    if (keys.length === count) break;
  }
  return { keys, limit: keys.at(-1) };
}

/**
 * A lazy quicksort that yields to the event loop between steps and stops when the caller stops
 * iterating.
 */
async function* inOrder(keys: readonly string[]): AsyncIterable<string> {
  if (keys.length <= SORTED_AT_ONCE) {
    yield* keys.toSorted();
    return;
  }
  const pivot = keys[Math.floor(keys.length / 2)] ?? "";
  await setImmediate();
  yield* inOrder(keys.filter((key) => key < pivot));
  yield pivot;
  yield* inOrder(keys.filter((key) => key > pivot));
}
