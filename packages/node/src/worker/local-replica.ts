// The state machine in the application's thread, and the reads of its state.
//
// The worker decides when a query may run. Only a stale read without `maxAgeMs` needs no message.

import type {
  Clock,
  CommittedCommand,
  DurableStateMachine,
  StoredSnapshot,
} from "@quorate/contracts";
import { RecentMap, startBatch } from "@quorate/contracts/internal";
import type { LogPosition, Queried, QueryOptions } from "../api.ts";
import { tooOld } from "../errors.ts";
import { type Channel, scalarsOf } from "./channel.ts";
import type { WorkerMethods } from "./protocol.ts";

type ReplicaParts<Query> = {
  readonly id: () => string;
  readonly machine: DurableStateMachine<Query, unknown, undefined>;
  readonly channel: Channel<WorkerMethods>;
  readonly clock: Clock;
};

type Read<Query> = { readonly query: Query; answer?: unknown; thrown?: { error: unknown } };

export class LocalReplica<Query> {
  /** The last entry that is known to be applied. The worker sends only entries with commands. */
  last: LogPosition = { index: 0, term: 0 };
  readonly #parts: ReplicaParts<Query>;
  readonly #reads = new RecentMap<Read<Query>>();
  #nextReadId = 0;
  /** True while the state is incomplete. It stays true after a failure. */
  #isBusy = false;

  constructor(parts: ReplicaParts<Query>) {
    this.#parts = parts;
  }

  async apply(batch: readonly CommittedCommand[]): Promise<void> {
    this.#isBusy = true;
    const results = startBatch(this.#parts.machine, batch);
    // An unconditional `await` would let the callers of this batch continue first, and they would
    // find the replica still busy.
    if (results instanceof Promise) await results;
    this.#isBusy = false;
    this.#advanceTo(batch.at(-1) ?? this.last);
  }

  async install(snapshot: StoredSnapshot): Promise<void> {
    this.#isBusy = true;
    await this.#parts.machine.install(snapshot);
    this.#isBusy = false;
    this.#advanceTo(snapshot);
  }

  /** Like `RaftNode.query`, with checked options. */
  query(query: Query, options: QueryOptions): Queried<unknown> | Promise<Queried<unknown>> {
    const { consistency, minIndex = 0, maxAgeMs } = options;
    const isDirect = consistency === "stale" && maxAgeMs === undefined;
    if (!isDirect || this.#isBusy || this.last.index < minIndex) {
      return this.#askWorker(query, options);
    }
    const { index, term } = this.last;
    return { answer: this.#parts.machine.query(query), index, term, consistency };
  }

  /**
   * Runs the query of a read. The worker requests a second run if the lease has ended during the
   * first run, and the last run counts.
   */
  runQuery(readId: number): void {
    const read = this.#reads.get(readId);
    if (read === undefined) return;
    const { query } = read;
    try {
      this.#reads.set(readId, { query, answer: this.#parts.machine.query(query) });
    } catch (error) {
      this.#reads.set(readId, { query, thrown: { error } });
    }
  }

  async #askWorker(query: Query, given: QueryOptions): Promise<Queried<unknown>> {
    const { id, channel, clock } = this.#parts;
    const { signal, maxAgeMs = Infinity } = given;
    const readId = this.#nextReadId++;
    this.#reads.set(readId, { query });
    try {
      const request = { readId, options: scalarsOf(given) };
      const bounds = { signal, outcome: "none" } as const;
      const { contactAtMs, ...confirmed } = await channel.call("query", request, bounds);
      this.#advanceTo(confirmed);
      // This thread may have been blocked since the worker checked the age.
      const ageMs = contactAtMs === undefined ? 0 : clock.now() - contactAtMs;
      if (ageMs > maxAgeMs) throw tooOld(id(), { ageMs, maxAgeMs });
      const { answer, thrown } = this.#reads.get(readId) ?? {};
      if (thrown !== undefined) throw thrown.error;
      return { ...confirmed, answer };
    } finally {
      this.#reads.delete(readId);
    }
  }

  #advanceTo({ index, term }: LogPosition): void {
    if (index > this.last.index) this.last = { index, term };
  }
}
