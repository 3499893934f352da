// Finds the keys of a table in ascending order. Keys are kept in buckets by range, and a bucket is sorted only when it is read.
// Adding a key therefore costs a few comparisons, and no read has to sort or walk a whole table.

type Keyed = { readonly key: string };
/** Holds the keys from `from` (inclusive) to the `from` of the next bucket (exclusive). */
type Bucket<Item> = { readonly from: string; readonly items: Item[]; isSorted: boolean };

const MAX_BUCKET_ITEMS = 2048;
/** A full bucket is split at the median of every 128th key. */
const SAMPLE_STEP = 128;

/** A set of items with different keys. */
export class KeyIndex<Item extends Keyed> {
  readonly #buckets: Bucket<Item>[] = [{ from: "", items: [], isSorted: true }];

  add(item: Item): void {
    const position = this.#positionOf(item.key);
    const bucket = at(this.#buckets, position);
    bucket.items.push(item);
    bucket.isSorted = false;
    if (bucket.items.length >= MAX_BUCKET_ITEMS)
      this.#buckets.splice(position, 1, ...split(bucket));
  }

  /** Removes an item that was added. */
  remove(item: Item): void {
    const position = this.#positionOf(item.key);
    const { items } = at(this.#buckets, position);
    items.splice(items.indexOf(item), 1);
    if (items.length === 0 && position > 0) this.#buckets.splice(position, 1);
  }

  /** Yields the items from the key `first` (inclusive) in ascending order. The set must not change meanwhile. */
  *from(first: string): Generator<Item> {
    for (let position = this.#positionOf(first); position < this.#buckets.length; position += 1) {
      const bucket = at(this.#buckets, position);
      if (!bucket.isSorted) bucket.items.sort(byKey);
      bucket.isSorted = true;
      for (const item of bucket.items) if (item.key >= first) yield item;
    }
  }

  #positionOf(key: string): number {
    let low = 0;
    let high = this.#buckets.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (at(this.#buckets, middle).from <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

function split<Item extends Keyed>({ from, items }: Bucket<Item>): readonly Bucket<Item>[] {
  const sample = items.filter((_item, position) => position % SAMPLE_STEP === 0).toSorted(byKey);
  const lower: Bucket<Item> = { from, items: [], isSorted: false };
  const upper: Bucket<Item> = {
    from: at(sample, sample.length >>> 1).key,
    items: [],
    isSorted: false,
  };
  for (const item of items) (item.key < upper.from ? lower : upper).items.push(item);
  return [lower, upper];
}

function byKey(a: Keyed, b: Keyed): number {
  return a.key < b.key ? -1 : 1;
}

function at<Element>(list: readonly Element[], position: number): Element {
  const element = list[position];
  if (element === undefined)
    throw new Error(`a list of ${list.length} has no position ${position}`);
  return element;
}
