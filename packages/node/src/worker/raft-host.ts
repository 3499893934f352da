// The worker's side: runs a Raft node whose state machine is in the application's thread.

import {
  type Clock,
  type DurableStateMachine,
  type LogStorage,
  QuorateError,
  type Random,
  type SnapshotStore,
  type Transport,
} from "@quorate/contracts";
import { needsLeader } from "@quorate/contracts/internal";
import type { QueryOptions } from "../api.ts";
import { failureOf } from "../errors.ts";
import { peerAddressIn } from "../members/peers/addresses.ts";
import { RaftNode } from "../raft/raft-node.ts";
import { Channel, type Message, type Port, withOwnBuffer } from "./channel.ts";
import type * as protocol from "./protocol.ts";
import { storeMethods } from "./remote-store.ts";
import { Reporter } from "./reporter.ts";
import { decodeError } from "./thrown.ts";
import { refusingTransfers, Watchdog } from "./watchdog.ts";

export type Adapters = {
  readonly storage: LogStorage;
  readonly store: SnapshotStore | undefined;
  readonly transport: Transport;
};

type HostParts = {
  readonly port: Port;
  /** This clock has the same origin as the clock of the application's thread. */
  readonly clock: Clock;
  readonly loadAdapters: () => Promise<Adapters>;
  readonly random?: Random | undefined;
};

type Running = {
  /** The node's queries are ids of reads. The real queries stay in the application's thread. */
  readonly raft: RaftNode<number, undefined, undefined>;
  readonly reporter: Reporter;
  readonly watchdog: Watchdog;
};

/** Limits the interval for long election timeouts, with which a hang would be noticed late. */
const MAX_PING_INTERVAL_MS = 250;

export class RaftHost {
  readonly #parts: HostParts;
  readonly #channel: Channel<protocol.ApplicationMethods>;
  #store: SnapshotStore | undefined;
  #running: Running | undefined;

  /** Listens on the port. The node starts when the application's thread calls `start`. */
  constructor(parts: HostParts) {
    this.#parts = parts;
    this.#channel = new Channel({
      ...parts,
      methods: this.#methods(),
      onError: (error) => this.#fail(error),
      firstMessage: () => this.#report(),
    });
  }

  get #raft(): Running["raft"] {
    if (this.#running !== undefined) return this.#running.raft;
    throw new QuorateError({
      code: "QUORATE_CLOSED",
      message: "the node has not started",
      outcome: "none",
    });
  }

  #methods(): protocol.WorkerMethods {
    return {
      ...storeMethods(() => this.#store),
      start: (settings) => this.#start(settings),
      propose: ({ data, options }, signal) => this.#raft.propose(data, withSignal(options, signal)),
      query: ({ readId, options }, signal) => this.#query(readId, withSignal(options, signal)),
      changeMembership: ({ changes, options }, signal) =>
        this.#raft.changeMembership(changes, withSignal(options, signal)),
      transferLeadership: ({ to, options }, signal) =>
        this.#raft.transferLeadership(to, withSignal(options, signal)),
      callPeer: ({ to, data, options }, signal) =>
        this.#raft.peerCalls.call(to, data, withSignal(options, signal)).then(withOwnBuffer),
      takeSnapshot: () => this.#raft.takeSnapshot(),
      leave: (step) => this.#raft.leave(step),
      pong: () => {
        this.#running?.watchdog.onPong();
        this.#running?.reporter.onPong();
      },
      reportSpace: (space) => this.#raft.reportSpace(space),
      fail: (error) => this.#fail(decodeError(error)),
      close: () => this.#raft.close().finally(() => this.#stopTimers()),
    };
  }

  async #start(settings: protocol.HostSettings): Promise<protocol.Started> {
    const { hangMs, longWork, wallClockAheadMs, ...options } = settings;
    const { clock, random } = this.#parts;
    const { storage, store, transport } = await this.#parts.loadAdapters();
    const channel = this.#channel;
    const reporter = new Reporter(channel, clock);
    this.#store = store;
    const raft = await RaftNode.start({
      ...options,
      ...(random !== undefined && { random }),
      storage,
      transport: refusingTransfers(transport, () => this.#running?.watchdog.isHanging === true),
      durableStateMachine: this.#remoteMachine(),
      monitor: reporter,
      forwardsChanges: true,
      clock,
      wallClock: () => clock.wallTime() + wallClockAheadMs,
      peerAddress: peerAddressIn,
      onCall: (data) => channel.call("answerPeer", withOwnBuffer(data)).catch(noAnswer),
      onEvent: ({ type }) => {
        if (type === "failed") this.#stopTimers();
      },
    });
    const { electionTimeoutMs, heartbeatMs } = reporter.timing;
    const watchdog = new Watchdog({
      raft,
      clock,
      hangMs,
      longWork,
      // A longer silence would count as a pause: see active-time.ts.
      pingEveryMs: Math.min(electionTimeoutMs[1] / 2, MAX_PING_INTERVAL_MS),
      sendPing: () => channel.notify("ping", undefined),
      onWarning: (warning) => reporter.onEvent(warning),
    });
    this.#running = { raft, reporter, watchdog };
    const timing = { electionTimeoutMs, heartbeatMs };
    return { limits: raft.limits, timing };
  }

  #remoteMachine(): DurableStateMachine<number, undefined, undefined> {
    const channel = this.#channel;
    return {
      snapshots: this.#store,
      async apply(batch) {
        const entries = batch.map((entry) => ({ ...entry, data: withOwnBuffer(entry.data) }));
        await channel.call("apply", entries);
        return batch.map(() => undefined);
      },
      // The channel keeps the order, so the query sees exactly the state of this moment, however
      // late it runs. A lease that is valid now therefore covers it.
      query: (readId) => {
        channel.notify("runQuery", readId);
      },
      persist: (position) => channel.call("persist", position),
      install: (snapshot) => channel.call("install", snapshot),
    };
  }

  async #query(readId: number, options: QueryOptions): Promise<protocol.Confirmed> {
    const queried = await this.#raft.query(readId, options);
    if (needsLeader[queried.consistency] || options.maxAgeMs === undefined) return queried;
    const { stateAgeMs = 0 } = this.#raft.currentStatus();
    return { ...queried, contactAtMs: this.#parts.clock.now() - stateAgeMs };
  }

  #report(): Message | undefined {
    if (this.#running === undefined) return undefined;
    const { raft, reporter } = this.#running;
    const report: protocol.Report = {
      atMs: this.#parts.clock.now(),
      status: raft.currentStatus(),
      explanation: raft.explain(),
      queues: reporter.queues(),
      hasEvents: reporter.hasEvents,
    };
    reporter.hasEvents = false;
    return ["notify", "report", report];
  }

  #fail(error: unknown): void {
    this.#raft.fail(failureOf(error, "QUORATE_INVARIANT_VIOLATED"));
  }

  #stopTimers(): void {
    this.#running?.watchdog.stop();
    this.#running?.reporter.stop();
  }
}

function withSignal<Options>(
  options: Options,
  signal: AbortSignal | undefined,
): Options & { readonly signal?: AbortSignal } {
  return { ...options, ...(signal !== undefined && { signal }) };
}

/** Returns an empty response. The other member cannot decode it, and repeats its call. */
function noAnswer(): Uint8Array {
  return new Uint8Array(0);
}
