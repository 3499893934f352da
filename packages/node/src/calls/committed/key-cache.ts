// The part of the result cache that is indexed by idempotency key. Keys age by `elapsedMs`. So
// every node deletes a key at the same effect batch, and neither a wrong clock nor an outage
// shortens its window.
//
// A key is deleted half a window after its window has ended, because a retry that began in time may
// still be on its way.

import { type CachedResult, sizeOf } from "../format/cache-changes.ts";

export type CachedKey = {
  readonly key: string;
  readonly result: CachedResult;
  readonly windowMs: number;
  /** The end of its window: the last `elapsedMs` at which a retry may begin. */
  readonly keptUntilMs: number;
  /** True if the key has a later record. This old record is still in its queue. */
  isReplaced: boolean;
};

/** The keys of one window, oldest first. The positions before `oldest` are empty. */
type Queue = { readonly windowMs: number; keys: (CachedKey | undefined)[]; oldest: number };

/** Limits the work of one batch after a long idle time. */
const MAX_EXPIRIES = 10_000;

export class KeyCache {
  sizeBytes = 0;
  /** The cache has every key whose window ends at this `elapsedMs` or later. */
  completeSinceMs = 0;
  readonly #byKey = new Map<string, CachedKey>();
  /** One queue for each length of window, so that long-lived keys do not delay the others. */
  #queues: Queue[] = [];

  get size(): number {
    return this.#byKey.size;
  }

  /** The earliest `elapsedMs` at which a key expires; Infinity without keys. */
  get nextExpiryMs(): number {
    const times = this.#queues.map(({ keys, oldest }) => storedUntilMs(keys[oldest]));
    return Math.min(...times) + 1;
  }

  get(key: string): CachedResult | undefined {
    return this.#byKey.get(key)?.result;
  }

  add(kept: CachedKey): void {
    const previous = this.#byKey.get(kept.key);
    if (previous !== undefined) {
      previous.isReplaced = true;
      this.sizeBytes -= sizeOfKey(previous);
    }
    this.#byKey.set(kept.key, kept);
    this.#queueOf(kept.windowMs).keys.push(kept);
    this.sizeBytes += sizeOfKey(kept);
  }

  expire(elapsedMs: number): void {
    for (const queue of this.#queues) this.#expireIn(queue, elapsedMs);
    this.#queues = this.#queues.filter(({ keys }) => keys.length > 0);
  }

  /** Returns the current keys for a snapshot, in the same order on all nodes. */
  view(): readonly CachedKey[] {
    const lists = this.#queues.map(({ keys }) =>
      keys.filter((kept): kept is CachedKey => kept?.isReplaced === false),
    );
    return new Array<CachedKey>().concat(...lists);
  }

  #expireIn(queue: Queue, elapsedMs: number): void {
    for (let expiries = 0; expiries < MAX_EXPIRIES; ) {
      const kept = queue.keys[queue.oldest];
      if (kept === undefined || elapsedMs <= storedUntilMs(kept)) break;
      queue.keys[queue.oldest] = undefined;
      queue.oldest += 1;
      // A replaced key must not count towards the limit. Snapshots omit such keys, so a node that
      // has started from a snapshot would otherwise delete more keys than the others.
      if (kept.isReplaced) continue;
      this.#byKey.delete(kept.key);
      this.sizeBytes -= sizeOfKey(kept);
      this.completeSinceMs = Math.max(this.completeSinceMs, kept.keptUntilMs + 1);
      expiries += 1;
    }
    // Compact the queue when more than half of it is empty.
    if (2 * queue.oldest <= queue.keys.length) return;
    queue.keys = queue.keys.slice(queue.oldest);
    queue.oldest = 0;
  }

  #queueOf(windowMs: number): Queue {
    const known = this.#queues.find((queue) => queue.windowMs === windowMs);
    if (known !== undefined) return known;
    const queue = { windowMs, keys: [], oldest: 0 };
    this.#queues = [...this.#queues, queue].toSorted((a, b) => a.windowMs - b.windowMs);
    return queue;
  }
}

function storedUntilMs(kept: CachedKey | undefined): number {
  return kept === undefined ? Infinity : kept.keptUntilMs + Math.floor(kept.windowMs / 2);
}

function sizeOfKey({ key, result }: CachedKey): number {
  return 2 * key.length + sizeOf(result);
}
