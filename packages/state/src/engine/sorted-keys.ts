// A sorted set of keys, which scans use to find a table's pending writes. The keys are split across
// short lists so that an insertion only has to shift a few of them.

const LIST_KEYS = 256;

export class SortedKeys {
  /** Invariant: none of the lists is empty. */
  readonly #lists: string[][] = [];

  constructor(keys: Iterable<string>) {
    const sorted = Array.from(keys).toSorted();
    for (let start = 0; start < sorted.length; start += LIST_KEYS) {
      this.#lists.push(sorted.slice(start, start + LIST_KEYS));
    }
  }

  add(key: string): void {
    const position = Math.min(this.#listOf(key), this.#lists.length - 1);
    const list = this.#lists[position];
    if (list === undefined) {
      this.#lists.push([key]);
      return;
    }
    const place = firstMatch(list, (each) => each >= key);
    if (list[place] === key) return;
    list.splice(place, 0, key);
    if (list.length >= 2 * LIST_KEYS) {
      this.#lists.splice(position, 1, list.slice(0, LIST_KEYS), list.slice(LIST_KEYS));
    }
  }

  /** Returns the smallest key that's greater than or equal to `first`. */
  firstFrom(first: string): string | undefined {
    const list = this.#lists[this.#listOf(first)];
    return list?.[firstMatch(list, (each) => each >= first)];
  }

  #listOf(key: string): number {
    return firstMatch(this.#lists, (list) => (list.at(-1) ?? "") >= key);
  }
}

/** Returns the smallest string that sorts after `key`. */
export function keyAfter(key: string): string {
  return `${key}\0`;
}

/** Binary searches for the first matching element. Returns the list's length if there isn't one. */
function firstMatch<Element>(
  list: readonly Element[],
  matches: (each: Element) => boolean,
): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const element = list[middle];
    if (element === undefined || matches(element)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}
