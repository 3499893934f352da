// The interface between the simulated nodes and the checkers. Each checker verifies one property.
// It observes every turn of every node from outside, and does not rely on the node's own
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

/** A node as the checkers see it. */
export type ObservedNode = {
  readonly id: NodeId;
  /**
   * The cluster id of the node's data. For an empty store, the id that its first entry would have.
   */
  readonly clusterId: string;
  /** The log as the process sees it, including writes that are not durable yet. */
  readonly log: LogImage;
  /** True if the disk rejects every write. The node receives the error a moment later. */
  readonly hasDiskFailed: boolean;
  /** The durable content of the disk. */
  readonly durable: LogImage;
  /** The durable content of the current disk, followed by that of the node's earlier disks. */
  readonly stores: readonly LogImage[];
  /** The status after the latest turn. Undefined before the first turn of a process. */
  readonly status: NodeStatus | undefined;
  /** The newest configuration in this node's log. */
  readonly configuration: Configuration;
  /** The configuration after the previous turn. A turn may have used either configuration. */
  readonly configurationBefore: Configuration;
  /** The id of the store, which changes with an empty disk. Undefined before the first start. */
  readonly incarnation: string | undefined;
  /** The settings of the latest process; undefined before the first start. */
  readonly settings: NodeSettings | undefined;
  /** True if the bucket has shown that the current process has won the configuration's ticket. */
  hasWon(configuration: Configuration): boolean;
};

/** A committed entry, and the lowest term in which a node reported it as committed. */
export type CommittedEntry = { readonly entry: Entry; readonly inTerm: number };

/** One attempt of a client to change the state. */
export type ClientCommand = {
  /** The cluster id of the node that received the command. */
  readonly clusterId: string;
  readonly operation: number;
  readonly client: number;
  readonly data: Uint8Array;
  /** Set only if the client may retry the operation. */
  readonly retryable?: Retryable<unknown> | undefined;
  /** Returns true once the client has received a result or has given up. */
  readonly isOver: () => boolean;
};

/** A lease for reads. `untilMs` is the virtual time at which its holder stops using it. */
export type ObservedLease = { readonly index: number; readonly untilMs: number };

/** A linearizable read or a lease read that was served. */
export type ClientRead = {
  readonly client: number;
  /** The consistency that the node actually used. */
  readonly consistency: Consistency;
  /** True if the node was allowed to forward the read to its leader. */
  readonly isForwarded: boolean;
  /** The virtual time at which the read reached the node, in ms. */
  readonly arrivedMs: number;
  /** The last applied index of the state that served the read. */
  readonly index: number;
  /** The highest index that any client had seen when the read began. */
  readonly seenBefore: number;
};

/** A snapshot as it is stored, and the last index that its state contains. */
export type SnapshotSeen = SnapshotImage & { readonly appliedIndex: number };

/** The facts about the run that a checker may read. */
export type CheckerContext = {
  readonly nodes: readonly ObservedNode[];
  /** The initial configuration of the cluster. */
  readonly initialVoters: Configuration;
  /** The committed entries of one cluster id, by index. */
  readonly committed: ReadonlyMap<number, CommittedEntry>;
  /** Virtual time in ms. */
  readonly nowMs: () => number;
  /** The rate of the fastest clock, in its ms per ms of virtual time. */
  readonly fastestClockRate: number;
  /** Reports a violation of the checker's property. */
  readonly report: (message: string) => void;
};

/** The events that a checker can observe. Every hook is called synchronously. */
export type Hooks = {
  /** A process of the node starts. */
  onStart: (node: ObservedNode) => void;
  /** A process of the node has ended. */
  onCrash: (node: ObservedNode) => void;
  /** The node's disk was replaced. Its votes and acknowledged entries are lost. */
  onWipe: (node: ObservedNode) => void;
  /** An earlier process of the node runs again, with its memory and its disk. Follows `onWipe`. */
  onRevert: (node: ObservedNode) => void;
  /** A message arrives at a node. The node may handle it later. */
  onReceive: (node: ObservedNode, message: Message) => void;
  onSend: (node: ObservedNode, message: Message) => void;
  /** The node passes a write to its disk. `node.log` does not contain the write yet. */
  onWrite: (node: ObservedNode, write: LogWrite) => void;
  /** The node is about to discard its log up to `base`. */
  onCompact: (node: ObservedNode, base: EntryId) => void;
  /** The node is about to replace its latest snapshot. */
  onSnapshot: (node: ObservedNode, snapshot: SnapshotSeen) => void;
  /** The state machine was replaced by a snapshot that contains everything up to `appliedIndex`. */
  onRestore: (node: ObservedNode, appliedIndex: number) => void;
  /** The node's commit index has reached `entry`. */
  onCommit: (node: ObservedNode, entry: Entry, status: NodeStatus) => void;
  /** A turn has ended with `status`. `node.status` is still the status of the previous turn. */
  onTurn: (node: ObservedNode, status: NodeStatus) => void;
  onApply: (node: ObservedNode, command: CommittedCommand, result: unknown) => void;
  /** The node has this lease from now on. Precedes the messages and commits of the same turn. */
  onLease: (node: ObservedNode, lease: ObservedLease | undefined) => void;
  onRead: (node: ObservedNode, read: ClientRead) => void;
  /** The command of a client arrives at a node. */
  onAttempt: (command: ClientCommand) => void;
  onAcknowledged: (command: ClientCommand, position: EntryId) => void;
  /** A client's command was rejected with the guarantee that it has no effect. */
  onRejected: (command: ClientCommand) => void;
};

export type Observer = {
  readonly [Name in keyof Hooks]?: (...details: Parameters<Hooks[Name]>) => void;
};

/** Maps the name of each property to a function that creates its checker for one run. */
export type Checkers = Readonly<Record<string, (context: CheckerContext) => Observer>>;

/** Returns true if the node has become the leader of a term in this turn. */
export function isElected({ status: before }: ObservedNode, { role, term }: NodeStatus): boolean {
  return role === "leader" && (before?.role !== "leader" || before.term !== term);
}

/**
 * Returns the candidate for which a message votes. A request for votes is a vote for its sender.
 */
export function candidateOf(sender: NodeId, message: Message): NodeId | undefined {
  if (message.type === "voteRequest") return sender;
  return message.type === "voteResponse" && message.granted ? message.to : undefined;
}

/** Returns for how long after a heartbeat the node's settings forbid a vote, in ms of its clock. */
export function leaderLeaseMsOf({ settings }: ObservedNode): number {
  const { leaderLease = true, electionTimeoutMs = [150, 300] } = settings?.raft ?? {};
  return leaderLease ? electionTimeoutMs[0] : 0;
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return (
    a === b || (a.byteLength === b.byteLength && a.every((byte, position) => byte === b[position]))
  );
}
