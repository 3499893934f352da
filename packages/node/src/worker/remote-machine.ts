// The state machine as the worker sees it: it sends each step to local-replica.ts.
//
// Waking a thread costs more than applying an entry. So the worker counts entries as applied once
// they are in the channel, and the other thread keeps later results behind them.
//
// While nobody reads this node, the entries of a stream wait in the channel for each other. Any
// other message takes them along, so the result of a write or a read never waits for them.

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

/** Without a limit, the channel of a blocked application would grow with every write. */
const MAX_UNCONFIRMED_BYTES = 1024 * 1024;
/** The estimated memory of an entry in the channel, besides its data. */
const ENTRY_BYTES = 1024;
/** A node that nobody reads gets entries at most once in this time. */
export const UNREAD_INTERVAL_MS = 10;
/** Longer than the interval of pings, whose responses report the readers. */
const EXPECTS_READS_MS = 500;

export class RemoteMachine implements DurableStateMachine<undefined, undefined, undefined> {
  readonly zeroCopy = true;
  snapshots: SnapshotStore | undefined;
  /** Until then, each `apply` is confirmed, so that its error becomes the error of the start. */
  hasStarted = false;
  readonly #channel: ToApplication;
  readonly #clock: Clock;
  #unconfirmedBytes = 0;
  #expectsReadsUntilMs = -Infinity;
  #sentAtMs = -Infinity;
  /** Present while entries may wait in the channel. */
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

  /** The other thread runs the query when it gets the result of the read. */
  query(): undefined {
    this.expectReads();
  }

  persist(position: SnapshotPosition): Promise<StoredSnapshot> {
    return this.#channel.call("persist", position);
  }

  install(snapshot: StoredSnapshot): Promise<void> {
    return this.#channel.call("install", snapshot);
  }

  /** Sends the waiting entries, and for a while lets no entries wait. */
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
