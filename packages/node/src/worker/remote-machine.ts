// The worker's proxy for the state machine, which forwards each operation to local-replica.ts.
//
// Waking a thread costs more than applying an entry, so the worker treats entries as applied as
// soon as they're in the channel. The application thread is responsible for holding back later
// results until it has really applied them.
//
// While nothing is reading from this node, consecutive entries are held in the channel and sent in
// batches. Any other message flushes them, so batching never delays the result of a write or read.

import type {
  Clock,
  CommittedCommand,
  DurableStateMachine,
  SnapshotPosition,
  SnapshotStore,
  StoredSnapshot,
} from "@quorate/contracts";
import { withOwnBuffer } from "./port-values.ts";
import type { ToApplication } from "./protocol.ts";

/**
 * Provides backpressure. Without this limit, the channel would grow with every write while the
 * application is blocked.
 */
const MAX_UNCONFIRMED_BYTES = 1024 * 1024;
/** The estimated memory overhead of each entry in the channel, excluding its data. */
const ENTRY_BYTES = 1024;
/**
 * While a node isn't being read, entries are sent to the application thread at most once per
 * interval.
 */
export const UNREAD_INTERVAL_MS = 10;
/**
 * Must be longer than the ping interval, because the worker learns about reads from ping responses.
 */
const EXPECTS_READS_MS = 500;

export class RemoteMachine implements DurableStateMachine<undefined, undefined, undefined> {
  readonly zeroCopy = true;
  snapshots: SnapshotStore | undefined;
  /**
   * Until startup completes, every `apply` waits for confirmation, so that an apply error causes
   * startup to fail.
   */
  hasStarted = false;
  readonly #channel: ToApplication;
  readonly #clock: Clock;
  #unconfirmedBytes = 0;
  #expectsReadsUntilMs = -Infinity;
  #sentAtMs = -Infinity;
  /** Set while entries may be waiting in the channel. */
  #cancelTimer: (() => void) | undefined;

  constructor(channel: ToApplication, clock: Clock) {
    this.#channel = channel;
    this.#clock = clock;
  }

  apply(commands: readonly CommittedCommand[]): undefined[] | Promise<undefined[]> {
    const entries = commands.map((entry) => ({ ...entry, data: withOwnBuffer(entry.data) }));
    const results = commands.map(() => undefined);
    for (const { data } of entries) this.#unconfirmedBytes += ENTRY_BYTES + data.length;
    if (!this.hasStarted || this.#unconfirmedBytes >= MAX_UNCONFIRMED_BYTES) {
      this.#unconfirmedBytes = 0;
      return this.#channel.call("apply", entries).then(() => results);
    }
    this.#channel.notifyLater("apply", entries);
    this.#sendWhenDue();
    return results;
  }

  /**
   * Only notes the read. The application thread runs the actual query once the read has been
   * confirmed.
   */
  query(): undefined {
    this.expectReads();
  }

  persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    return this.#channel.call("persist", position);
  }

  install(snapshot: StoredSnapshot): Promise<void> {
    return this.#channel.call("install", snapshot);
  }

  /** Flushes any waiting entries and temporarily disables batching. */
  expectReads(): void {
    this.#expectsReadsUntilMs = this.#clock.now() + EXPECTS_READS_MS;
    if (this.#cancelTimer !== undefined) this.#send();
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  #sendWhenDue(): void {
    const nowMs = this.#clock.now();
    const dueMs = this.#sentAtMs + UNREAD_INTERVAL_MS;
    if (nowMs >= dueMs || nowMs < this.#expectsReadsUntilMs) this.#send();
    else this.#cancelTimer ??= this.#clock.schedule(dueMs, () => this.#send());
  }

  #send(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#sentAtMs = this.#clock.now();
    this.#channel.flushSoon();
  }
}
