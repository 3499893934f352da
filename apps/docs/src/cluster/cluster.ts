// Simulates a cluster and a single client in virtual time. The simulation is deterministic, so
// replaying the same actions always produces the same run.
import type { LimitOptions, Message, NodeId, ProtectionOptions, RaftEvent } from "@quorate/core";
import type { Call } from "./call.ts";
import { Disk } from "./disk.ts";
import { Driver } from "./driver.ts";
import { Network } from "./network.ts";
import { Timeouts } from "./timeouts.ts";

export type Protection = keyof ProtectionOptions;
export const protections = ["preVote", "leaderLease", "checkQuorum"] as const;

/** Caps the event history, because a cluster can be left running for hours. */
const MAX_EVENTS = 100;

export interface Node {
  readonly id: NodeId;
  readonly disk: Disk;
  /** Undefined while the node is stopped. */
  driver: Driver | undefined;
  /** The commit index when the node last stopped. The node itself has to relearn it on restart. */
  commitIndexAtStop: number;
}

export interface NodeEvent {
  readonly id: NodeId;
  readonly event: RaftEvent | { readonly type: "stopped" | "restarted" };
  /** True if the node was the leader when it reported the event. */
  readonly isLeader: boolean;
}

export interface ClusterOptions {
  /** The number of nodes, which are named s1, s2 and so on. */
  readonly size: number;
  /** The protections that are enabled initially. */
  readonly protections: readonly Protection[];
  /** The node that gets the shortest initial election timeout. */
  readonly favoured?: NodeId | undefined;
  /** Sends each command in a separate append request, as a leader would for large entries. */
  readonly oneEntryPerAppend?: boolean;
}

export class Cluster {
  /** Virtual time since the simulation started, in whole milliseconds. */
  now = 0;
  readonly nodes: readonly Node[];
  readonly network = new Network();
  readonly timeouts = new Timeouts();
  readonly protection: Record<Protection, boolean>;
  /** Every call the client has made, including retries, oldest first. */
  readonly calls: Call[] = [];
  /** Recent events from all nodes, oldest first. */
  events: readonly NodeEvent[] = [];
  readonly #limits: Partial<LimitOptions>;

  constructor(options: ClusterOptions) {
    this.#limits = options.oneEntryPerAppend ? { maxAppendBytes: 1 } : {};
    this.protection = { preVote: false, leaderLease: false, checkQuorum: false };
    for (const name of options.protections) this.protection[name] = true;
    this.timeouts.favoured = options.favoured;
    this.nodes = Array.from({ length: options.size }, (_, at) => {
      return { id: `s${at + 1}`, disk: new Disk(), driver: undefined, commitIndexAtStop: 0 };
    });
    for (const node of this.nodes) node.driver = this.#driverOf(node);
  }

  /**
   * The running leader with the highest term. There can be more than one leader, because a
   * partitioned node may not know that it has been replaced.
   */
  get leader(): Node | undefined {
    const leaders = this.nodes.filter(({ driver }) => driver?.raft.isLeader);
    return leaders.toSorted((a, b) => a.disk.hardState.term - b.disk.hardState.term).at(-1);
  }

  /** The node that the client sends calls to unless the reader picks a different one. */
  get defaultTarget(): NodeId {
    const running = this.nodes.find(({ driver }) => driver !== undefined);
    return (this.leader ?? running)?.id ?? "s1";
  }

  node(id: NodeId): Node {
    const node = this.nodes.find((each) => each.id === id);
    if (node !== undefined) return node;
    throw new Error(`unknown node "${id}"; expected s1 to s${this.nodes.length}`);
  }

  /** Advances virtual time by one millisecond. */
  tick(): void {
    this.now += 1;
    const isStopped = (id: NodeId) => this.node(id).driver === undefined;
    for (const message of this.network.takeArrived(this.now, isStopped)) {
      this.node(message.to).driver?.receive(message);
    }
    for (const { driver } of this.nodes) driver?.tick();
  }

  start(id: NodeId): void {
    const node = this.node(id);
    if (node.driver !== undefined) return;
    node.driver = this.#driverOf(node);
    this.#record(node, { type: "restarted" });
  }

  stop(id: NodeId): void {
    const node = this.node(id);
    if (node.driver === undefined) return;
    node.commitIndexAtStop = node.driver.raft.status().commitIndex;
    node.driver = undefined;
    this.#record(node, { type: "stopped" });
    for (const call of this.calls.filter(({ to }) => to === id)) {
      if (call.result.kind === "waiting") call.result = { kind: "unknown" };
      // Hide earlier responses, which would otherwise appear to come from a stopped node.
      else call.isHidden = true;
    }
  }

  hideFinishedCalls(): void {
    for (const call of this.calls) call.isHidden = call.result.kind !== "waiting";
  }

  call(attempt: Omit<Call, "result">): void {
    const { driver } = this.node(attempt.to);
    const call: Call = { ...attempt, result: { kind: driver ? "waiting" : "unknown" } };
    this.hideFinishedCalls();
    this.calls.push(call);
    driver?.accept(call);
  }

  /**
   * Enables or disables a protection on every node. Real nodes only accept this option at startup,
   * but restarting would depose the leader and mask the effect of the change, so we mutate the
   * options in place.
   */
  switchProtection(name: Protection, isOn: boolean): void {
    this.protection[name] = isOn;
    for (const { driver } of this.nodes) {
      if (driver !== undefined) Object.assign(driver.raft.options.protection, this.protection);
    }
  }

  #driverOf(node: Node): Driver {
    const { id } = node;
    const options = {
      id,
      configuration: { voters: this.nodes.map((each) => each.id), learners: [] },
      random: () => this.timeouts.draw(id),
      protection: this.protection,
      limits: this.#limits,
      checkInvariants: true,
    };
    return new Driver(options, {
      disk: node.disk,
      now: () => this.now,
      send: (message: Message) => this.network.send(message, this.now),
      report: (event) => this.#record(node, event),
    });
  }

  #record({ id, driver }: Node, event: NodeEvent["event"]): void {
    const isLeader = driver?.raft.isLeader ?? false;
    this.events = [...this.events, { id, event, isLeader }].slice(-MAX_EVENTS);
  }
}
