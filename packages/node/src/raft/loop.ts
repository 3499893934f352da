// The inputs of a node's loop, and the timing of its turns.

import type {
  Clock,
  LogStorage,
  StoredSnapshot,
  Transport,
  TransportEvent,
} from "@quorate/contracts";
import type { Entry, Message as RaftMessage, Raft } from "@quorate/core";
import type { NodeEvent } from "../api.ts";
import type { Notes } from "../members/identity/notes.ts";

/** Everything that happens to a node besides the calls of its methods. `RaftNode` handles one input at a time. */
export type Input =
  | { readonly type: "message"; readonly message: RaftMessage; readonly now: number }
  | { readonly type: "transportEvent"; readonly event: TransportEvent }
  | { readonly type: "persisted"; readonly sequence: number }
  | { readonly type: "logRead"; readonly logReadId: number; readonly entries: readonly Entry[] }
  /** A snapshot of this node's state is durable. */
  | { readonly type: "snapshotStored"; readonly index: number }
  /** A snapshot from the leader is durable. */
  | {
      readonly type: "snapshotReceived";
      readonly snapshot: StoredSnapshot;
      /** Called when the snapshot is installed, or was found to be outdated. */
      readonly onHandled: () => void;
    }
  | { readonly type: "notesStored"; readonly notes: Notes }
  | { readonly type: "storageFailed"; readonly error: unknown };

/** The loop as the parts of a node use it. */
export type Loop = {
  readonly raft: Raft;
  readonly clock: Clock;
  readonly storage: LogStorage;
  /** Only for `Members` and for its limit of message sizes. Other parts use `send`. */
  readonly transport: Transport;
  /** The id of the cluster whose data this node stores. It is durable. */
  readonly clusterId: () => string;
  /** Sends a message with the stamp that its receiver requires. */
  readonly send: (message: RaftMessage) => void;
  /** Handles an input, unless the node has stopped. */
  readonly input: (input: Input) => void;
  /** Makes the error of a store an input. */
  readonly onStorageFailed: (error: unknown) => void;
  /** Requests a turn, in which the outputs of the core are performed. */
  readonly scheduleTurn: () => void;
  readonly publish: (event: NodeEvent) => void;
};

type TurnWork = { readonly prepare: () => void; readonly turn: () => void };

/** A timer that would fire earlier than this is moved, so that an idle process sleeps on. */
const MAX_EARLY_MS = 150;

/** Schedules turns: soon after an input, or at the next deadline. Uses one timer and one deferred call. */
export class Turns {
  readonly #loop: Loop;
  readonly #work: TurnWork;
  #isDeferred = false;
  #isStopped = false;
  #cancelTimer = (): void => {};
  /** Infinity while no timer is set. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  #timerSetMs = 0;
  /** The sum of the pauses that have ended. */
  #pausedMs = 0;

  constructor(loop: Loop, work: TurnWork) {
    this.#loop = loop;
    this.#work = work;
  }

  /** A turn after the inputs that wait at this moment. */
  scheduleTurn(): void {
    if (this.#isDeferred || this.#isStopped) return;
    this.#isDeferred = true;
    this.#loop.clock.defer(() => {
      // The turn covers the inputs of `prepare` too, so they schedule no further one.
      if (!this.#isStopped) this.#work.prepare();
      this.#isDeferred = false;
      if (!this.#isStopped) this.#work.turn();
    });
  }

  /** A turn at `dueMs` or a little earlier; Infinity for none. */
  at(dueMs: number): void {
    // A timer that fires early costs one idle turn; moving it at every turn would cost more.
    const isCloseEnough = this.#timerDueMs <= dueMs && dueMs <= this.#timerDueMs + MAX_EARLY_MS;
    if (this.#isStopped || isCloseEnough) return;
    this.#cancelTimer();
    this.#endPause();
    this.#timerDueMs = dueMs;
    if (dueMs === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer = this.#loop.clock.schedule(dueMs, () => this.#onTimer());
  }

  /** Returns the time of the clock without the pauses of the loop, even the present one. */
  activeMs(): number {
    const nowMs = this.#loop.clock.now();
    return nowMs - this.#pausedMs - this.#pauseMs(nowMs);
  }

  /** No more turns. */
  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer();
  }

  /** A timer that is only a little late is usual under load, and is no pause. */
  #pauseMs(nowMs: number): number {
    const { heartbeatMs } = this.#loop.raft.options.timing;
    return Math.max(0, nowMs - Math.max(this.#timerDueMs, this.#timerSetMs) - heartbeatMs);
  }

  /** Call it before the timer changes. */
  #endPause(): void {
    const nowMs = this.#loop.clock.now();
    this.#pausedMs += this.#pauseMs(nowMs);
    this.#timerSetMs = nowMs;
  }

  #onTimer(): void {
    const { raft, clock, publish } = this.#loop;
    const lateMs = clock.now() - this.#timerDueMs;
    this.#endPause();
    this.#timerDueMs = Number.POSITIVE_INFINITY;
    this.#cancelTimer = () => {};
    const [minTimeoutMs] = raft.options.timing.electionTimeoutMs;
    if (lateMs > minTimeoutMs) publish({ type: "loopStalled", stalledMs: Math.round(lateMs) });
    // Deferred, so that messages that arrived while this process was suspended are handled before timeouts.
    this.scheduleTurn();
  }
}
