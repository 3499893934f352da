// A simulated object storage bucket for runs with a witness. Requests and responses are delivered
// separately, so calls from different nodes can interleave, and a request still takes effect if its
// sender crashes while it's in flight.

import type { Archive, NodeId } from "@quorate/contracts";
import { archiveFailed, concatBytes } from "@quorate/contracts/adapter-kit";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import type { Process } from "./process.ts";

const NAME = "simulated:";
/** Deliberately longer than a node's timeout for witness requests. */
const MAX_DELAY_MS = 8000;
/**
 * How many microtask rounds to run after a response. This is high because the response has to pass
 * through several async generators.
 */
const RESPONSE_HOPS = 200;

export type Caller = { readonly id: NodeId; readonly process: Process };

/**
 * Observes writes and deletes when a process requests them, and listings when a process receives
 * them.
 */
export type BucketObserver = {
  onPut(caller: Caller, key: string): void;
  onDelete(caller: Caller, key: string): void;
  onList(caller: Caller, keys: readonly string[]): void;
};

export class Bucket {
  /**
   * If true, each node accesses the bucket through a caching gateway, so its listings don't reflect
   * later changes made by other nodes.
   */
  readonly hasCache: boolean;
  /** The virtual time by which all delayed requests will have taken effect. */
  quietAtMs = 0;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #observer: BucketObserver;
  readonly #maxLatencyMs: number;
  readonly #outages = new Set<readonly NodeId[]>();
  readonly #pendingPuts = new Set<string>();
  /** Cached listings, keyed by node and then by key prefix. */
  #caches = new Map<NodeId, Map<string, Set<string>>>();
  #objects = new Map<string, Uint8Array>();

  constructor(world: World, random: SeededRandom, observer: BucketObserver) {
    this.#world = world;
    this.#random = random;
    this.#observer = observer;
    this.#maxLatencyMs = random.pick([2, 2, 20, 80]);
    this.hasCache = world.strikes("bucketCache", random);
    world.settleAfterEveryEvent();
  }

  keysIn(folder: string): readonly string[] {
    return [...this.#objects.keys()].filter((key) => key.startsWith(folder));
  }

  awaitsPutIn(folder: string): boolean {
    return [...this.#pendingPuts].some((key) => key.startsWith(folder));
  }

  /** Makes all bucket requests from these nodes fail. Returns a function that ends the outage. */
  cut(nodes: readonly NodeId[]): () => void {
    this.#outages.add(nodes);
    return () => this.#outages.delete(nodes);
  }

  heal(): void {
    this.#outages.clear();
  }

  empty(): void {
    this.#objects.clear();
  }

  /**
   * Switches newly started processes to a fresh bucket, which requests from older processes can't
   * affect.
   */
  replace(): void {
    this.#objects = new Map();
    this.#caches = new Map();
  }

  archiveOf(caller: Caller): Archive {
    const objects = this.#objects;
    const observer = this.#observer;
    const cache = this.#caches.getOrInsert(caller.id, new Map<string, Set<string>>());
    const call = <T>(action: string, effect: () => T) => this.#call(caller, action, effect);
    const listing = (folder: string): readonly string[] => {
      const keys = this.keysIn(folder);
      return this.hasCache ? [...cache.getOrInsert(folder, new Set(keys))] : keys;
    };
    return {
      name: NAME,
      put: async (key, chunks) => {
        const parts: Uint8Array[] = [];
        for await (const chunk of chunks) parts.push(chunk);
        observer.onPut(caller, key);
        if (caller.process.isAlive && !this.#isCut(caller.id)) this.#pendingPuts.add(key);
        await call(`put ${key}`, () => {
          this.#pendingPuts.delete(key);
          objects.set(key, concatBytes(parts));
          for (const [folder, keys] of cache) if (key.startsWith(folder)) keys.add(key);
        });
      },
      async *get(key) {
        const content = await call(`get ${key}`, () => objects.get(key));
        if (!content) throw archiveFailed({ archive: NAME, action: "get", key, reason: "missing" });
        yield content;
      },
      async *list(folder, { after = "" } = {}) {
        const all = await call(`list ${folder}`, () => listing(folder));
        const keys = all.filter((key) => key > after).toSorted();
        observer.onList(caller, keys);
        yield* keys.map((key) => ({ key, sizeBytes: objects.get(key)?.length ?? 0 }));
      },
      async delete(key) {
        observer.onDelete(caller, key);
        await call(`delete ${key}`, () => {
          objects.delete(key);
          for (const keys of cache.values()) keys.delete(key);
        });
      },
    };
  }

  #call<T>({ id, process }: Caller, action: string, effect: () => T): Promise<T> {
    const world = this.#world;
    const perform = (): T => {
      world.trace.note("bucket", id, 0, action);
      return effect();
    };
    const respond = (settle: () => void): void => {
      process.post(this.#latencyMs(), () => {
        settle();
        world.promisesSettled(RESPONSE_HOPS);
      });
    };
    return new Promise((resolve, reject) => {
      const fail = () => respond(() => reject(new Error("connection reset")));
      if (!process.isAlive) return;
      if (this.#isCut(id)) {
        fail();
      } else if (world.strikes("bucketLateEffect", this.#random)) {
        world.after(this.#longDelayMs(), perform);
        fail();
      } else {
        world.after(this.#latencyMs(), () => {
          const result = perform();
          if (world.strikes("bucketLostResponse", this.#random)) fail();
          else respond(() => resolve(result));
        });
      }
    });
  }

  #isCut(id: NodeId): boolean {
    return [...this.#outages].some((nodes) => nodes.includes(id));
  }

  #latencyMs(): number {
    const isSlow = this.#world.strikes("bucketDelay", this.#random);
    return isSlow ? this.#longDelayMs() : this.#random.between(0.5, this.#maxLatencyMs);
  }

  #longDelayMs(): number {
    const delayMs = this.#random.heavyTail(400, MAX_DELAY_MS);
    this.quietAtMs = Math.max(this.quietAtMs, this.#world.nowMs + delayMs);
    return delayMs;
  }
}
