// Sorts the keys of a folder with memory in proportion to the keys that the caller takes.
//
// A file system returns names in any order, so even the first key needs a scan of the whole folder.
// Each scan keeps only the lowest keys. Their number grows, so that 600,000 keys need four scans.

import { setImmediate } from "node:timers/promises";

/** Enough for the segments between two snapshots of a small state. */
const FIRST_COUNT = 2500;
const GROWTH_FACTOR = 8;
/** Sorting more keys in one step would block the event loop long enough for an election. */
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

/** Has the keys up to `limit`, inclusive and unsorted. The last page has no limit. */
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

/** A quicksort that lets other work run between its steps, and ends when its caller does. */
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
