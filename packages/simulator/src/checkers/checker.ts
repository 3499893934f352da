// The interface of a checker for one property. Checkers observe every turn of every node from outside, and do not rely on the
// node's own checks.

import type {
  CommittedCommand,
  Configuration,
  Entry,
  EntryId,
  LogWrite,
  Message,
  NodeId,
} from "@quorate/contracts";
import type { Consistency, NodeStatus } from "@quorate/node";
import type { MemberSettings } from "../options/member-settings.ts";
import type { LogImage, SnapshotImage } from "../ports/log-image.ts";
import type { Repeatable } from "../workload/operation.ts";

/** A node as the checkers see it. */
export type ObservedNode = {
  readonly id: NodeId;
  /** The cluster of its data. For an empty store, the id that its first entry would have. */
  readonly clusterId: string;
  /** The log as this process sees it. */
  readonly log: LogImage;
  /** True if the disk refuses every write. The node learns that a moment later. */
  readonly hasDiskFailed: boolean;
  /** The durable content of the disk. */
  readonly durable: LogImage;
  /** The same, and what was on the disks before that are gone. Each is named by the incarnation in its identity. */
  readonly stores: readonly LogImage[];
  /** As of the latest turn; undefined before the first turn of a process. */
  readonly status: NodeStatus | undefined;
  /** The newest configuration in this node's log. */
  readonly configuration: Configuration;
  /** The configuration at the end of the previous turn; decisions of this turn may rest on either. */
  readonly configurationBefore: Configuration;
  /** Names the disk: another one after it was replaced by an empty one. Undefined before the node has named it. */
  readonly incarnation: string | undefined;
  /** The settings of the latest process; undefined before the first start. */
  readonly settings: MemberSettings | undefined;
};

/** An entry that a node considers committed, and the lowest term in which a node reported that. */
export type CommittedEntry = { readonly entry: Entry; readonly inTerm: number };

/** One attempt of a client to change the state. */
export type ClientCommand = {
  /** The cluster of the node that received it. */
  readonly clusterId: string;
  readonly operation: number;
  readonly client: number;
  readonly data: Uint8Array;
  /** Only for an operation that its client may repeat. */
  readonly repeatable?: Repeatable<unknown> | undefined;
  /** True once the client has been answered, or has given up. */
  readonly isOver: () => boolean;
};

/** A linearizable read that was answered. */
export type ClientRead = {
  readonly client: number;
  /** The level that was really used. */
  readonly consistency: Consistency;
  /** The node may have asked its leader. */
  readonly isForwarded: boolean;
  /** When the read came to the node, in ms of virtual time. */
  readonly arrivedMs: number;
  /** The last applied index of the state that answered it. */
  readonly index: number;
  /** The highest index that any client knew when the read began. */
  readonly seenBefore: number;
};

/** A snapshot as it is stored, and the last index that its state contains. */
export type SnapshotSeen = SnapshotImage & { readonly appliedIndex: number };

/** Further facts that a checker may read. */
export type Surroundings = {
  readonly nodes: readonly ObservedNode[];
  /** The initial configuration of the cluster. */
  readonly founders: Configuration;
  /**
   * The log of one cluster id, by index. Grows when a node's commit index passes everything known.
   */
  readonly committed: ReadonlyMap<number, CommittedEntry>;
  /** Virtual time in ms. */
  readonly nowMs: () => number;
  /** The most milliseconds that a node's clock counts in one millisecond of virtual time. */
  readonly fastestClockRate: number;
  /** Reports a violation of the checker's property. */
  readonly report: (message: string) => void;
};

/** Everything that can be observed. Every hook is called synchronously. */
export type Hooks = {
  /** A process of the node begins. */
  onStart: (node: ObservedNode) => void;
  /** A process of the node has ended. */
  onCrash: (node: ObservedNode) => void;
  /** The node's disk was replaced by another one: votes and acknowledged entries are lost. */
  onWipe: (node: ObservedNode) => void;
  /** An earlier process of the node runs again, with its memory and its disk. Follows `onWipe`. */
  onRevert: (node: ObservedNode) => void;
  /** A message arrives at a node; the node handles it then or later. */
  onReceive: (node: ObservedNode, message: Message) => void;
  onSend: (node: ObservedNode, message: Message) => void;
  /** A write is handed to the disk; `node.log` is still without it. */
  onWrite: (node: ObservedNode, write: LogWrite) => void;
  /** The log is about to forget everything up to `base`. */
  onCompact: (node: ObservedNode, base: EntryId) => void;
  /** A snapshot is about to become the node's latest one. */
  onSnapshot: (node: ObservedNode, snapshot: SnapshotSeen) => void;
  /** The state machine was replaced by a snapshot that contains everything up to `appliedIndex`. */
  onRestore: (node: ObservedNode, appliedIndex: number) => void;
  /** A node's commit index has come to `entry`. */
  onCommit: (node: ObservedNode, entry: Entry, status: NodeStatus) => void;
  /** A turn is over. `node.status` is that of the turn before. */
  onTurn: (node: ObservedNode, status: NodeStatus) => void;
  onApply: (node: ObservedNode, command: CommittedCommand, result: unknown) => void;
  onRead: (node: ObservedNode, read: ClientRead) => void;
  /** The command of a client arrives at a node. */
  onAttempt: (command: ClientCommand) => void;
  onAcknowledged: (command: ClientCommand, position: EntryId) => void;
  /** A client's command was refused with the guarantee that it has no effect. */
  onRefused: (command: ClientCommand) => void;
};

export type Observer = {
  readonly [Name in keyof Hooks]?: (...facts: Parameters<Hooks[Name]>) => void;
};

/** By the name of a property: the function that makes its checker for one run. */
export type Checkers = Readonly<Record<string, (surroundings: Surroundings) => Observer>>;

/** Whether the node has become the leader of a term in this turn. */
export function isElected({ status: before }: ObservedNode, { role, term }: NodeStatus): boolean {
  return role === "leader" && (before?.role !== "leader" || before.term !== term);
}

/** Returns the candidate for which a message votes. A request for votes is a vote for its sender. */
export function candidateOf(sender: NodeId, message: Message): NodeId | undefined {
  if (message.type === "voteRequest") return sender;
  return message.type === "voteResponse" && message.granted ? message.to : undefined;
}

/** Returns the time after a heartbeat for which a node's settings forbid a vote, in its own ms. */
export function leaderLeaseMsOf({ settings }: ObservedNode): number {
  const { leaderLease = true, electionTimeoutMs = [150, 300] } = settings?.raft ?? {};
  return leaderLease ? electionTimeoutMs[0] : 0;
}

/** Returns the value of a key. Stores `value` first if the key has none. */
export function getOrInsert<Key, Value>(
  map: Map<Key, Value>,
  key: Key,
  value: NoInfer<Value>,
): Value {
  const known = map.get(key);
  if (known === undefined) map.set(key, value);
  return known ?? value;
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return (
    a === b || (a.byteLength === b.byteLength && a.every((byte, position) => byte === b[position]))
  );
}
