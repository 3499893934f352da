// Simulated clients. Each client sends one operation at a time to the node it believes is the
// leader, and records the result. Operations are only retried if they're marked `retryable`,
// because the first attempt may still take effect.
//
// Like a real client, a simulated client sticks to the first cluster ID it sees. If it encounters a
// different one, its call and session end, and it's replaced by a client with a new number.

import { isQuorateError } from "@quorate/contracts";
import type { Proposed, Queried } from "@quorate/raft";
import type { ClientCommand } from "../checkers/checker.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { FORWARDING_HOPS } from "../cluster/forwarding.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";
import type { CallLog } from "./call-log.ts";
import type { HistoryEvent } from "./history.ts";
import { LeaseReaders } from "./lease-readers.ts";
import type { Json, Operation, Workload } from "./operation.ts";

/** The timeout that clients pass to the node with each call. */
const CALL_TIMEOUT_MS = 1_000;
/** How long a client waits for a response before giving up on an attempt. */
const TIMEOUT_MS = 1_500;
/** How long a client keeps retrying an operation. */
const RETRY_MS = 6_000;
/** The maximum backoff between attempts. */
const PAUSE_MS = 100;
/** The longest that a forwarded write is held back so that it can arrive together with others. */
const GATHER_MS = 150;

/**
 * A simulated client. `process` identifies it in the history, and changes whenever an operation
 * ends with an unknown outcome.
 */
type Client = {
  number: number;
  readonly random: SeededRandom;
  process: number;
  clusterId?: string | undefined;
  target: Machine;
};

type Call = {
  readonly client: Client;
  readonly operation: Operation<unknown, unknown, unknown>;
  readonly number: number;
  readonly begunMs: number;
  /** The highest index that any client had seen when this call started, keyed by cluster ID. */
  readonly seenBefore: Readonly<Record<string, number>>;
  /** The call's `invoke` event in the history. */
  readonly invocation: HistoryEvent;
  /** Set if any attempt ended with an unknown outcome. */
  isUnknown?: true;
  /**
   * The only cluster in which this call is allowed to take effect. Undefined until the client first
   * reaches a cluster.
   */
  clusterId: string | undefined;
  hasMetOtherCluster?: true;
};

/** A single attempt at a call. `respond` sends the reply back to the client. */
type Attempt = {
  readonly call: Call;
  readonly command: ClientCommand;
  readonly respond: (reply: Reply) => void;
};

/**
 * The outcome of an attempt: the state machine's result and log index, `info` if the outcome is
 * unknown, or `rejected` if the attempt definitely had no effect.
 */
type Reply = { readonly result: unknown; readonly index: number } | "info" | "rejected";

/** How a call ended. `index` is only set if the state machine returned a result. */
type Ending = {
  readonly type: "ok" | "fail" | "info" | "rejected";
  readonly value?: Json | undefined;
  readonly index?: number;
};

export class Clients {
  readonly counts = { invoked: 0, ok: 0, failed: 0, unknown: 0 };
  /** Set this to stop clients from starting new operations. */
  isClosing = false;
  /** If set, every attempt that reaches a node is added to this log. */
  log: CallLog | undefined;
  readonly #cluster: Cluster;
  readonly #workload: Workload<unknown, unknown, unknown>;
  readonly #clients: readonly Client[];
  readonly #leaseReaders: LeaseReaders;
  readonly #open = new Set<Call>();
  /** The next unused process number. */
  #processes: number;
  /** The next unused client number. */
  #numbers: number;
  /**
   * The history's events in order, each mapped to its call. Calls that are rejected without taking
   * effect are removed.
   */
  readonly #events = new Map<HistoryEvent, Call>();
  /** The highest index returned to any client, keyed by cluster ID. */
  #knownIndexes: Readonly<Record<string, number>> = {};
  #latestSuccessBegunMs = -1;
  /** The target node and arrival time for the next batch of forwarded writes. */
  #gathering: { readonly target: Machine; readonly atMs: number } | undefined;

  constructor(
    cluster: Cluster,
    workload: Workload<unknown, unknown, unknown>,
    source: SeededRandom,
  ) {
    this.#cluster = cluster;
    this.#workload = workload;
    this.#clients = Array.from({ length: cluster.settings.clients }, (_, number) => {
      const random = source.fork();
      return { number, random, process: number, target: random.pick(cluster.machines) };
    });
    this.#processes = this.#clients.length;
    this.#numbers = this.#clients.length;
    const shared = {
      knownIndexes: () => this.#knownIndexes,
      learnIndex: (clusterId: string, index: number) => this.#learnIndex(clusterId, index),
      isClosing: () => this.isClosing,
    };
    this.#leaseReaders = new LeaseReaders(cluster, shared, source.fork());
  }

  /** One history per cluster ID, in the order that clients first reached each cluster. */
  get histories(): readonly (readonly HistoryEvent[])[] {
    const histories = new Map<string, HistoryEvent[]>();
    for (const [event, { clusterId }] of this.#events) {
      if (clusterId !== undefined) histories.getOrInsert(clusterId, []).push(event);
    }
    return [...histories.values()];
  }

  get areIdle(): boolean {
    return this.#open.size === 0;
  }

  /**
   * Returns true if an operation that started at or after `atMs` has received a result. Always true
   * if there are no clients.
   */
  wereServedSince(atMs: number): boolean {
    return this.#clients.length === 0 || this.#latestSuccessBegunMs >= atMs;
  }

  start(): void {
    const { settings, world } = this.#cluster;
    if (settings.forwardsProposals) world.settleAfterEveryEvent(FORWARDING_HOPS);
    for (const client of this.#clients) this.#think(client);
  }

  #think(client: Client): void {
    const { world, settings } = this.#cluster;
    // Cut the think time after the last fault, so that the recovery time reflects the cluster
    // rather than the clients. Otherwise a client could spend the whole time trying just a few
    // servers that aren't members.
    const isRecovering = world.nowMs >= settings.durationMs;
    const maxMs = isRecovering ? Math.min(settings.thinkMs, PAUSE_MS) : settings.thinkMs;
    world.after(client.random.between(0, maxMs), () => {
      if (!this.isClosing) this.#invoke(client);
    });
  }

  #invoke(client: Client): void {
    const { nowMs, trace } = this.#cluster.world;
    this.counts.invoked += 1;
    const number = this.counts.invoked;
    const operation = this.#workload({
      random: client.random.next,
      client: client.number,
      operation: number,
    });
    const invocation = this.#eventOf({ client, operation }, "invoke", operation.value);
    const call = {
      client,
      operation,
      number,
      begunMs: nowMs,
      seenBefore: this.#knownIndexes,
      invocation,
      clusterId: client.clusterId,
    };
    this.#events.set(invocation, call);
    this.#open.add(call);
    if ("query" in operation) this.#leaseReaders.repeat(operation.query);
    trace.note("invoke", client.target.id, number, `${operation.f} ${operation.key ?? ""}`);
    this.#attempt(call);
  }

  #attempt(call: Call): void {
    const { world, machines } = this.#cluster;
    const { client, operation, number } = call;
    const isWrite = "command" in operation;
    // Copy the command for each attempt, because the checkers track commands by array identity.
    // `slice` wouldn't do, since it doesn't copy a `Buffer`.
    const bytes = isWrite
      ? { data: new Uint8Array(operation.command), retryable: operation.retryable }
      : { data: new Uint8Array() };
    const command = {
      ...bytes,
      operation: number,
      client: client.number,
      isOver: () => !this.#open.has(call),
    };
    if (this.#mayForward(call)) client.target = client.random.pick(machines);
    let isOver = false;
    const end = (reply: Reply): void => {
      if (!isOver) this.#onReply(call, reply);
      isOver = true;
    };
    const travel = (arrive: () => void): void => {
      world.after(client.random.between(0.1, 2), arrive);
    };
    const onArrival = (): void => {
      const { target } = client;
      const respond = (reply: Reply): void => travel(() => end(reply));
      const serve = () =>
        this.#serve(target, {
          call,
          command: { ...command, clusterId: target.clusterId },
          respond,
        });
      if (target.running?.process.isPaused) target.running.process.post(0, serve);
      else serve();
    };
    if (isWrite && this.#mayForward(call)) this.#arriveWithOthers(client, onArrival);
    else travel(onArrival);
    world.after(TIMEOUT_MS, () => end(isWrite ? "info" : "rejected"));
  }

  /**
   * Delays a write so that it reaches a follower at the same moment as other writes. Followers only
   * batch writes that arrive in the same loop iteration, which would rarely happen by chance.
   */
  #arriveWithOthers(client: Client, onArrival: () => void): void {
    const { world } = this.#cluster;
    if (this.#gathering === undefined || this.#gathering.atMs <= world.nowMs) {
      const atMs = world.nowMs + client.random.between(0.1, GATHER_MS);
      this.#gathering = { target: client.target, atMs };
    }
    client.target = this.#gathering.target;
    world.after(this.#gathering.atMs - world.nowMs, onArrival);
  }

  /** Handles a client request once it reaches the target host. */
  #serve(target: Machine, attempt: Attempt): void {
    const { world, inspector, forwarding } = this.#cluster;
    const { call, command, respond } = attempt;
    const { operation, seenBefore } = call;
    if (target.running?.node === undefined) {
      this.#reject(attempt);
      return;
    }
    const { node, process } = target.running;
    const onError = (error: unknown): void => this.#onError(attempt, error);
    const kind = this.#mayForward(call) ? "forwarded" : "direct";
    if ("command" in operation) {
      if (!target.log.hasData || !joinCluster(call, target.clusterId)) {
        this.#reject(attempt);
        return;
      }
      const onResult = ({ index, term, result }: Proposed<unknown>): void => {
        inspector.notify("onAcknowledged", command, { index, term });
        respond({ result, index });
      };
      const forwarder = this.#mayForward(call) ? process : undefined;
      inspector.notify("onAttempt", { ...command, forwarder });
      const proposed = this.#mayForward(call)
        ? forwarding.propose({ node, data: command.data, timeoutMs: CALL_TIMEOUT_MS })
        : node.propose(command.data, { timeoutMs: CALL_TIMEOUT_MS });
      this.log?.add({ node: target, kind, isWrite: true }, proposed);
      process.reply(proposed, onResult, onError);
      return;
    }
    const isForwarded = this.#mayForward(call);
    const read = { client: command.client, isForwarded, arrivedMs: world.nowMs };
    const onQueried = ({ result, index, consistency }: Queried<unknown>): void => {
      const seen = { seenBefore: seenBefore[target.clusterId] ?? 0, consistency, index };
      inspector.notify("onRead", target, { ...read, ...seen });
      respond(joinCluster(call, target.clusterId) ? { result, index } : "rejected");
    };
    const consistency = this.#isLeaseRead(call) ? "lease" : "linearizable";
    const options = { consistency, forward: isForwarded, timeoutMs: CALL_TIMEOUT_MS } as const;
    const queried = node.query(operation.query, options);
    this.log?.add({ node: target, kind, isWrite: false }, queried);
    process.reply(queried, onQueried, onError);
  }

  /**
   * Returns true if the call should be sent to a random node, which may then forward it to the
   * leader.
   */
  #mayForward(call: Call): boolean {
    const { operation, number } = call;
    if (!("command" in operation)) return number % 3 === 0 || this.#isLeaseRead(call);
    return this.#cluster.settings.forwardsProposals && number % 2 === 0;
  }

  #isLeaseRead({ number }: Call): boolean {
    return this.#cluster.settings.leaseReaders > 0 && number % 2 === 0;
  }

  #onError(attempt: Attempt, error: unknown): void {
    const { machines, world } = this.#cluster;
    const { client, operation } = attempt.call;
    // We can't use `instanceof` here, because each build may have its own copy of the error class.
    if (!isQuorateError(error)) {
      this.#reportMistake(attempt.call, error);
      attempt.respond("rejected");
      return;
    }
    client.target =
      machines.find(({ id }) => id === error.details["leaderId"]) ?? client.random.pick(machines);
    if (error.code === "QUORATE_PROPOSAL_DROPPED") world.reached.proposalsDropped += 1;
    if (error.code === "QUORATE_NO_LEADER" && !("command" in operation)) {
      world.reached.readsLost += 1;
    }
    if (error.outcome === "unknown" && "command" in operation) attempt.respond("info");
    else this.#reject(attempt);
  }

  #reject({ call, command, respond }: Attempt): void {
    this.#cluster.world.reached.definiteRejections += 1;
    if ("command" in call.operation) this.#cluster.inspector.notify("onRejected", command);
    respond("rejected");
  }

  /**
   * Reports an error thrown by user code: the state machine's `query` or the workload's `record`.
   */
  #reportMistake({ number }: Call, error: unknown): void {
    this.#cluster.report("workload", `operation ${number} failed: ${String(error)}`);
  }

  /** Called when an attempt's reply reaches the client, or when the attempt times out. */
  #onReply(call: Call, reply: Reply): void {
    const { world, machines } = this.#cluster;
    const { client, operation } = call;
    if (typeof reply === "object") {
      this.#end(call, this.#interpret(call, reply));
      return;
    }
    if (reply === "info") call.isUnknown = true;
    const mayRetry =
      "command" in operation && operation.retryable && world.nowMs - call.begunMs <= RETRY_MS;
    if (!mayRetry || call.hasMetOtherCluster) {
      this.#end(call, { type: call.isUnknown ? "info" : "rejected" });
      return;
    }
    world.reached.retries += 1;
    if (!client.target.isLeader) client.target = client.random.pick(machines);
    world.after(client.random.between(0, PAUSE_MS), () => this.#attempt(call));
  }

  #interpret(call: Call, { result, index }: Extract<Reply, object>): Ending {
    try {
      // If an operation doesn't define `record`, its result is required to be JSON.
      const { type, value } = call.operation.record?.(result) ?? {
        type: "ok",
        value: result as Json,
      };
      if (type !== "info") return { type, value, index };
      this.#cluster.world.reached.expiredSessions += 1;
      return { type };
    } catch (error) {
      this.#reportMistake(call, error);
      return { type: "rejected" };
    }
  }

  #end(call: Call, { type, value, index }: Ending): void {
    const { world, machines } = this.#cluster;
    const { client } = call;
    this.#open.delete(call);
    world.trace.note(type, `client ${client.number}`, index);
    if (type === "rejected") {
      this.counts.failed += 1;
      this.#events.delete(call.invocation);
    } else if (type === "info") {
      this.counts.unknown += 1;
      world.reached.unknownOutcomes += 1;
      this.#events.set(this.#eventOf(call, type, call.operation.value), call);
      // The operation may still take effect, so it stays open in the history. A process can only
      // have one operation open at a time, so the client has to continue under a new process
      // number.
      client.process = this.#processes;
      this.#processes += 1;
    } else {
      this.counts.ok += 1;
      this.#events.set(this.#eventOf(call, type, value), call);
      this.#learnIndex(call.clusterId ?? "", index ?? 0);
      this.#latestSuccessBegunMs = Math.max(this.#latestSuccessBegunMs, call.begunMs);
    }
    client.clusterId = call.clusterId;
    if (call.hasMetOtherCluster) this.#replace(client);
    if (index === undefined && !client.target.isLeader) {
      client.target = client.random.pick(machines);
    }
    this.#think(client);
  }

  /**
   * Records the index from a response. The object is copied rather than mutated because calls in
   * progress still reference the old one as `seenBefore`.
   */
  #learnIndex(clusterId: string, index: number): void {
    if (index <= (this.#knownIndexes[clusterId] ?? 0)) return;
    this.#knownIndexes = { ...this.#knownIndexes, [clusterId]: index };
  }

  /**
   * Ends a client's session by giving it a new number, since workloads key their sessions by client
   * number.
   */
  #replace(client: Client): void {
    this.#cluster.world.reached.callersOutlived += 1;
    client.number = this.#numbers;
    this.#numbers += 1;
    client.clusterId = undefined;
  }

  #eventOf(
    call: Pick<Call, "client" | "operation">,
    type: HistoryEvent["type"],
    value: Json | undefined,
  ): HistoryEvent {
    const { f, key } = call.operation;
    const details = { ...(key !== undefined && { key }), ...(value !== undefined && { value }) };
    const time = Math.round(this.#cluster.world.nowMs * 1e6);
    return { process: call.client.process, type, f, ...details, time };
  }
}

/**
 * Pins a call to the first cluster ID it reaches. Returns false if the call is already pinned to a
 * different cluster.
 */
function joinCluster(call: Call, clusterId: string): boolean {
  call.clusterId ??= clusterId;
  if (call.clusterId !== clusterId) call.hasMetOtherCluster = true;
  return call.clusterId === clusterId;
}
