// The interface between simulated nodes and checkers. Each checker verifies one property by
// observing every turn of every node from the outside, without relying on the node's own
// assertions.

import type {
  CommittedCommand,
  Configuration,
  Entry,
  EntryId,
  LogWrite,
  Message,
  NodeId,
} from "@quorate/contracts";
import type { Consistency, NodeStatus } from "@quorate/raft";
import type { NodeSettings } from "../options/node-settings.ts";
import type { LogImage, SnapshotImage } from "../ports/log-image.ts";
import type { Retryable } from "../workload/operation.ts";

/** The view of a node that's available to checkers. */
export type ObservedNode = {
  readonly id: NodeId;
  /**
   * The cluster ID that the node's data belongs to. If the store is empty, this is the ID that its
   * first entry would have.
   */
  readonly clusterId: string;
  /** The log as the process sees it, including writes that aren't durable yet. */
  readonly log: LogImage;
  /** True if the disk is rejecting all writes. The node only sees the error a moment later. */
  readonly hasDiskFailed: boolean;
  /** The data that has been durably written to disk. */
  readonly durable: LogImage;
  /** The durable contents of the node's current disk, followed by those of its previous disks. */
  readonly stores: readonly LogImage[];
  /** The node's status after its latest turn, or undefined if the process hasn't had a turn yet. */
  readonly status: NodeStatus | undefined;
  /** The latest configuration in this node's log. */
  readonly configuration: Configuration;
  /**
   * The configuration at the end of the previous turn. The latest turn could have acted on either
   * this one or `configuration`.
   */
  readonly configurationBefore: Configuration;
  /**
   * The store's ID, which changes when the node gets an empty disk. Undefined until the node first
   * starts.
   */
  readonly incarnation: string | undefined;
  /** The settings that the node last started with, or undefined if it has never started. */
  readonly settings: NodeSettings | undefined;
  /**
   * Returns true if the bucket has confirmed that the current process won this configuration's
   * ticket.
   */
  hasWon(configuration: Configuration): boolean;
};

/** A committed entry, along with the lowest term in which any node reported it as committed. */
export type CommittedEntry = { readonly entry: Entry; readonly inTerm: number };

/** A single attempt by a client to modify the state. */
export type ClientCommand = {
  /** The cluster ID of the node that received the command. */
  readonly clusterId: string;
  readonly operation: number;
  readonly client: number;
  readonly data: Uint8Array;
  /** The process that proposed the command. Only set if it used the `forward` option. */
  readonly forwarder?: object | undefined;
  /** Only set if the client is allowed to retry the operation. */
  readonly retryable?: Retryable<unknown> | undefined;
  /** Returns true once the client has either received a result or given up. */
  readonly isOver: () => boolean;
};

/** A read lease. `untilMs` is the virtual time at which the holder stops using it. */
export type ObservedLease = { readonly index: number; readonly untilMs: number };

/** A linearizable read or lease read that a node has served. */
export type ClientRead = {
  readonly client: number;
  /** The consistency level that the node actually used. */
  readonly consistency: Consistency;
  /** True if the node was allowed to forward the read to its leader. */
  readonly isForwarded: boolean;
  /** The virtual time at which the read reached the node, in ms. */
  readonly arrivedMs: number;
  /** The state machine's last applied index when it served the read. */
  readonly index: number;
  /** The highest index that any client had seen when the read started. */
  readonly seenBefore: number;
};

/** A stored snapshot, along with the last index that's reflected in its state. */
export type SnapshotSeen = SnapshotImage & { readonly appliedIndex: number };

/** Information about the run that's available to checkers. */
export type CheckerContext = {
  readonly nodes: readonly ObservedNode[];
  /** The cluster's initial configuration. */
  readonly initialVoters: Configuration;
  /** The entries committed under one cluster ID, keyed by index. */
  readonly committed: ReadonlyMap<number, CommittedEntry>;
  /** Returns the current virtual time, in milliseconds. */
  readonly nowMs: () => number;
  /** How many milliseconds the fastest clock advances per millisecond of virtual time. */
  readonly fastestClockRate: number;
  /** Reports a violation of the checker's property. */
  readonly report: (message: string) => void;
};

/** The events that a checker can observe. All hooks are called synchronously. */
export type Hooks = {
  /** Called when the node's process starts. */
  onStart: (node: ObservedNode) => void;
  /** Called after the node's process has exited. */
  onCrash: (node: ObservedNode) => void;
  /**
   * Called after the node's disk is replaced, which loses its votes and the entries it had
   * acknowledged.
   */
  onWipe: (node: ObservedNode) => void;
  /**
   * Called when the node is reverted to an earlier process, including that process's memory and
   * disk. Always preceded by `onWipe`.
   */
  onRevert: (node: ObservedNode) => void;
  /** Called when a message arrives at the node, which may not handle it until later. */
  onReceive: (node: ObservedNode, message: Message) => void;
  onSend: (node: ObservedNode, message: Message) => void;
  /** Called instead of `onSend` when the node calls a peer, for example to forward proposals. */
  onCall: (node: ObservedNode, request: Uint8Array) => void;
  /** Called when the node submits a write to its disk, before the write appears in `node.log`. */
  onWrite: (node: ObservedNode, write: LogWrite) => void;
  /** Called just before the node discards its log up to `base`. */
  onCompact: (node: ObservedNode, base: EntryId) => void;
  /** Called just before the node replaces its latest snapshot. */
  onSnapshot: (node: ObservedNode, snapshot: SnapshotSeen) => void;
  /**
   * Called after the state machine is restored from a snapshot that covers everything up to
   * `appliedIndex`.
   */
  onRestore: (node: ObservedNode, appliedIndex: number) => void;
  /** Called when the node's commit index reaches `entry`. */
  onCommit: (node: ObservedNode, entry: Entry, status: NodeStatus) => void;
  /**
   * Called at the end of a turn with the node's new status. `node.status` still holds the status
   * from the previous turn.
   */
  onTurn: (node: ObservedNode, status: NodeStatus) => void;
  onApply: (node: ObservedNode, command: CommittedCommand, result: unknown) => void;
  /**
   * Reports the lease that the node now holds. Called before the hooks for any messages or commits
   * in the same turn.
   */
  onLease: (node: ObservedNode, lease: ObservedLease | undefined) => void;
  onRead: (node: ObservedNode, read: ClientRead) => void;
  /** Called when a client's command arrives at a node. */
  onAttempt: (command: ClientCommand) => void;
  onAcknowledged: (command: ClientCommand, position: EntryId) => void;
  /** Called when a client's command is rejected with a guarantee that it had no effect. */
  onRejected: (command: ClientCommand) => void;
};

export type Observer = {
  readonly [Name in keyof Hooks]?: (...details: Parameters<Hooks[Name]>) => void;
};

/** Maps each property name to a factory that creates a checker for one run. */
export type Checkers = Readonly<Record<string, (context: CheckerContext) => Observer>>;

/** Returns true if the node was elected leader during this turn. */
export function isElected({ status: before }: ObservedNode, { role, term }: NodeStatus): boolean {
  return role === "leader" && (before?.role !== "leader" || before.term !== term);
}

/**
 * Returns the candidate that a message votes for, if any. A vote request counts as a vote for its
 * sender.
 */
export function candidateOf(sender: NodeId, message: Message): NodeId | undefined {
  if (message.type === "voteRequest") return sender;
  return message.type === "voteResponse" && message.granted ? message.to : undefined;
}

/**
 * Returns how long the node is configured to refuse votes after a heartbeat, in milliseconds on its
 * own clock.
 */
export function leaderLeaseMsOf({ settings }: ObservedNode): number {
  const { leaderLease = true, electionTimeoutMs = [150, 300] } = settings?.raft ?? {};
  return leaderLease ? electionTimeoutMs[0] : 0;
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  // `every` is several times slower, which dominates runs with large commands.
  for (let position = 0; position < a.length; position += 1) {
    if (a[position] !== b[position]) return false;
  }
  return true;
}
