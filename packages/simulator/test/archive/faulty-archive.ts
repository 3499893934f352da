// An object store in virtual time. Its calls are slow, fail, hang, take effect without a response,
// and take effect again much later.

import type { Archive } from "@quorate/contracts";
import { archiveFailed, concatBytes } from "@quorate/contracts/adapter-kit";
import type { Host } from "../../src/builds/build.ts";
import type { SeededRandom } from "../../src/world/random.ts";

type Caller = Pick<Host, "world" | "process">;
type Request = (effect?: () => void) => Promise<void>;

export class FaultyStore {
  readonly counts = { failed: 0, hung: 0, slow: 0, unanswered: 0, repeated: 0, deleted: 0 };
  readonly #objects = new Map<string, Uint8Array>();
  readonly #deletedKeys = new Set<string>();
  readonly #random: SeededRandom;
  readonly #faultRate: number;
  readonly #outage: { readonly fromMs: number; readonly toMs: number };
  readonly #healedAtMs: number;

  /**
   * From `healedAtMs` on, an empty store has no faults, because no cluster bootstraps without it. A
   * store with objects keeps them: its cluster must serve clients anyway.
   */
  constructor(random: SeededRandom, healedAtMs = Infinity) {
    this.#healedAtMs = healedAtMs;
    this.#random = random;
    this.#faultRate = random.pick([0, 0.02, 0.08]);
    const fromMs = random.between(0, 30_000);
    this.#outage = { fromMs, toMs: fromMs + random.between(0, 10_000) };
  }

  /** The objects without any fault, as a later restore sees them. */
  get healed(): Archive {
    return this.#archive(async (effect) => effect?.());
  }

  /**
   * Like `healed`, without the expired objects that a repeated upload has brought back. Until they
   * expire again, a listing rightly reports that the entries after them are missing.
   */
  get withoutRevived(): Archive {
    const objects = [...this.#objects].filter(([key]) => !this.#deletedKeys.has(key));
    return this.#archive(async (effect) => effect?.(), new Map(objects));
  }

  get objectCount(): number {
    return this.#objects.size;
  }

  seenBy(host: Caller): Archive {
    return this.#archive((effect = () => {}) => this.#request(host, effect));
  }

  #request({ world, process }: Caller, effect: () => void): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    if (!process.isAlive) return promise;
    if (world.nowMs >= this.#healedAtMs && this.#objects.size === 0) {
      effect();
      process.postResult(1, resolve);
      return promise;
    }
    if (this.#strikes("hung")) return promise;
    const delayMs = this.#random.between(1, this.#strikes("slow") ? 4000 : 40);
    const isAway = world.nowMs >= this.#outage.fromMs && world.nowMs < this.#outage.toMs;
    const hasEffect = !isAway && !this.#strikes("failed");
    // A request that was sent takes effect even if its process has crashed meanwhile.
    if (hasEffect) world.after(delayMs, effect);
    if (this.#strikes("repeated")) world.after(this.#random.between(delayMs, 8000), effect);
    const isAnswered = hasEffect && !this.#strikes("unanswered");
    process.postResult(delayMs + 1, () => (isAnswered ? resolve() : reject(new Error("reset"))));
    return promise;
  }

  #strikes(fault: keyof FaultyStore["counts"]): boolean {
    const strikes = this.#random.chance(fault === "hung" ? this.#faultRate / 4 : this.#faultRate);
    if (strikes) this.counts[fault] += 1;
    return strikes;
  }

  #archive(request: Request, objects = this.#objects): Archive {
    const { counts } = this;
    const name = "simulated:";
    return {
      name,
      async put(key, chunks) {
        const parts: Uint8Array[] = [];
        for await (const chunk of chunks) parts.push(chunk);
        const content = concatBytes(parts);
        await request(() => {
          const isChanged = Buffer.compare(objects.get(key) ?? content, content) !== 0;
          if (isChanged) throw new Error(`the object ${key} has changed`);
          objects.set(key, content);
        });
      },
      async *get(key) {
        await request();
        const content = objects.get(key);
        if (!content) throw archiveFailed({ archive: name, action: "get", key, reason: "missing" });
        yield content;
      },
      async *list(folder, { after = "" } = {}) {
        await request();
        const keys = [...objects.keys()].filter((key) => key.startsWith(folder) && key > after);
        yield* keys.toSorted().map((key) => ({ key, sizeBytes: objects.get(key)?.length ?? 0 }));
      },
      delete: (key) =>
        request(() => {
          if (objects.delete(key)) counts.deleted += 1;
          this.#deletedKeys.add(key);
        }),
    };
  }
}
