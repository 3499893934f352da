// One query with one input, shared by all its watchers. The query runs again only after its
// previous result has reached every watcher. Otherwise frequent writes could starve the watchers at
// the end of the list.

import type { Clock } from "@quorate/contracts";
import { fingerprintOf } from "../data/hash.ts";
import { copyData, type Data } from "../data/plain-data.ts";
import { bytesOf } from "../data/encoder.ts";
import { type Call, copyCall } from "../protocol/call.ts";
import { costOfDelivery, costOfRun, maxCheapRunMs } from "./costs.ts";
import type { ReadIndex } from "./read-index.ts";
import type { ReadObserver } from "./read-observer.ts";
import { type Read, ReadSet } from "./read-set.ts";
import type { Job, WorkQueue } from "./work-queue.ts";

/** Receives the results of a watched query. */
export type Watcher = {
  /**
   * Called with the first result, and with each later result that differs from the previous result.
   * The watcher may modify `value`. `index` is the last entry that was applied when the query ran.
   */
  onResult(value: unknown, index: number): void;
  /** Called when the query or `onResult` has thrown. The watch has ended. */
  onError(error: unknown): void;
};

/** The state that is watched. */
export type WatchedState = {
  readonly clock: Clock;
  /** Runs a query on the applied state, and reports its reads to the observer. */
  query(call: Call, observer: ReadObserver): unknown;
  lastApplied(): number;
  /** False during a repair or the installation of a snapshot. `Watches.replaced` follows. */
  canRead(): boolean;
};

/** The parts that all watches of a state share. */
export type WatchContext = {
  readonly state: WatchedState;
  readonly readers: ReadIndex<SharedWatch>;
  /** Separate queues keep a cheap watch, as on a lock, from waiting for hundreds of scans. */
  readonly queues: Readonly<Record<"new" | "cheap" | "expensive", WorkQueue>>;
};

/** The watcher of one call of `Watches.add`, and the function that removes it. */
export type Subscription = Watcher & { end(): void };

type Result = { readonly sizeBytes: number } & (
  | { readonly value: Data | undefined; readonly index: number; readonly fingerprint: string }
  | { readonly error: unknown }
);

/**
 * The least time between two runs of a query that scans a table or reads the time. Without it, a
 * scan would run after most writes, and a query that reads the time would run continuously.
 */
const rerunIntervalMs = 100;

/** Runs a query whenever its result may have changed, and delivers the results. */
export class SharedWatch implements Job {
  readonly #call: Call;
  readonly #context: WatchContext;
  readonly #subscriptions = new Set<Subscription>();
  /**
   * The subscriptions that wait for their first result. They need a new run, because an earlier
   * result may lack a write that was acknowledged before they began.
   */
  #newSubscriptions = new Set<Subscription>();
  /** The latest result, and the subscriptions that have not received it yet. */
  #delivery: { readonly result: Result; readonly recipients: Set<Subscription> } | undefined;
  #fingerprint: string | undefined;
  #reads: readonly Read[] = [];
  #queue: WorkQueue;
  #isDue = false;
  /** The earliest time of the next run after a write. Undefined if the query may run at once. */
  #throttledUntilMs: number | undefined;
  #cancelThrottle: (() => void) | undefined;

  constructor(call: Call, context: WatchContext) {
    this.#call = call;
    this.#context = context;
    this.#queue = context.queues.new;
  }

  get isEmpty(): boolean {
    return this.#subscriptions.size === 0;
  }

  add(subscription: Subscription): void {
    this.#subscriptions.add(subscription);
    this.#newSubscriptions.add(subscription);
    this.runSoon();
  }

  delete(subscription: Subscription): void {
    this.#subscriptions.delete(subscription);
    this.#newSubscriptions.delete(subscription);
    this.#delivery?.recipients.delete(subscription);
    if (!this.isEmpty) return;
    this.#cancelThrottle?.();
    this.#queue.delete(this);
    this.#replaceReads([]);
  }

  /** Plans a run, because the result may have changed. */
  invalidate(): void {
    if (this.#isDue || this.#cancelThrottle !== undefined) return;
    const { clock } = this.#context.state;
    if (this.#throttledUntilMs === undefined || this.#throttledUntilMs <= clock.now()) {
      this.runSoon();
      return;
    }
    this.#cancelThrottle = clock.schedule(this.#throttledUntilMs, () => this.runSoon());
  }

  /** Queues a run, without regard to `rerunIntervalMs`. */
  runSoon(): void {
    this.#cancelThrottle?.();
    this.#cancelThrottle = undefined;
    this.#isDue = true;
    this.#queue.add(this);
  }

  /** Runs the query if no delivery is left, and then delivers to one watcher. */
  step(): number {
    let costMs = 0;
    if (this.#delivery === undefined && this.#isDue) {
      if (!this.#context.state.canRead()) return 0;
      costMs += this.#run();
    }
    costMs += this.#deliverToNext();
    const hasWork = this.#delivery !== undefined || this.#isDue;
    if (hasWork && !this.isEmpty) this.#queue.add(this);
    return costMs;
  }

  /** Returns the cost in ms. */
  #run(): number {
    const { state, queues } = this.#context;
    const startedAtMs = state.clock.now();
    const reads = new ReadSet();
    const result = this.#query(reads);
    // The query has found corruption, so its result may be wrong.
    if (!state.canRead()) return 0;
    this.#isDue = false;
    this.#replaceReads(reads.list());
    this.#planDelivery(result);

    const endedAtMs = state.clock.now();
    const isBroad = reads.readsTime || this.#reads.some((read) => read.isPrefix);
    this.#throttledUntilMs = isBroad ? endedAtMs + rerunIntervalMs : undefined;
    if (reads.readsTime) this.invalidate();

    const measuredMs = endedAtMs - startedAtMs;
    const costMs = costOfRun({ measuredMs, reads, sizeBytes: result.sizeBytes });
    this.#queue = costMs > maxCheapRunMs ? queues.expensive : queues.cheap;
    return costMs;
  }

  #query(reads: ReadSet): Result {
    const { state } = this.#context;
    try {
      // The query gets a copy, because it may change its input.
      const value = copyData(state.query(copyCall(this.#call), reads));
      const bytes = bytesOf((writer) => writer.value(value));
      const fingerprint = fingerprintOf(bytes);
      return { value, index: state.lastApplied(), fingerprint, sizeBytes: bytes.length };
    } catch (error) {
      return { error, sizeBytes: 0 };
    }
  }

  #replaceReads(reads: readonly Read[]): void {
    const { readers } = this.#context;
    for (const read of this.#reads) readers.delete(this, read);
    for (const read of reads) readers.add(this, read);
    this.#reads = reads;
  }

  #planDelivery(result: Result): void {
    const fingerprint = "error" in result ? undefined : result.fingerprint;
    const isUnchanged = fingerprint !== undefined && fingerprint === this.#fingerprint;
    const recipients = isUnchanged ? this.#newSubscriptions : new Set(this.#subscriptions);
    this.#delivery = { result, recipients };
    this.#fingerprint = fingerprint;
    this.#newSubscriptions = new Set();
  }

  /** Returns the cost in ms. */
  #deliverToNext(): number {
    if (this.#delivery === undefined) return 0;
    const { result, recipients } = this.#delivery;
    const [recipient] = recipients;
    const isLast = recipients.size <= 1;
    if (isLast) this.#delivery = undefined;
    if (recipient === undefined) return 0;
    recipients.delete(recipient);

    const { clock } = this.#context.state;
    const startedAtMs = clock.now();
    if ("error" in result) {
      fail(recipient, result.error);
    } else {
      // Each watcher may change its result, so only the last one gets the original.
      const value = isLast ? result.value : copyData(result.value);
      deliver(recipient, value, result.index);
    }
    return costOfDelivery({ measuredMs: clock.now() - startedAtMs, sizeBytes: result.sizeBytes });
  }
}

function deliver(subscription: Subscription, value: unknown, index: number): void {
  try {
    subscription.onResult(value, index);
  } catch (error) {
    fail(subscription, error);
  }
}

function fail(subscription: Subscription, error: unknown): void {
  subscription.end();
  try {
    subscription.onError(error);
  } catch {
    // There is no other way to report to this watcher, and its error must not stop the other
    // watches.
  }
}
