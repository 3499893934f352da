// The actions of the nemesis as plain data. A list of actions is a script, which a run can follow
// instead of random faults. An action contains all its random choices, so a script always has the
// same effects.

import type { MembershipChange, MessageType } from "@quorate/core";

/** One direction between two nodes, for example `n1>n2`. */
export type LinkName = `${string}>${string}`;

/** One fault. In a script, an action has no effect if its target is not running at that time. */
export type Action =
  | {
      readonly fault: "partition" | "isolate" | "oneWay" | "bridge";
      readonly links: readonly LinkName[];
      readonly forMs: number;
    }
  /** The links go down and up in turn. `periodsMs` has the duration of each phase. */
  | {
      readonly fault: "flap";
      readonly links: readonly LinkName[];
      readonly periodsMs: readonly number[];
    }
  /**
   * Each message occupies the link for `messageMs`. Messages that would wait too long are dropped.
   */
  | Readonly<{ fault: "slowLink"; links: readonly LinkName[]; messageMs: number; forMs: number }>
  /** Delays the next `message` to a node until its field `until` changes, for at most `forMs`. */
  | Readonly<{
      fault: "hold";
      node: string;
      message: MessageType;
      until: "role" | "term" | "leaderId";
      forMs: number;
    }>
  | { readonly fault: "crash"; readonly node: string; readonly downMs: number }
  /**
   * Crashes the process after `effects` more messages and disk operations. `node` may be
   * `next leader`.
   */
  | { readonly fault: "crashMidTurn"; readonly node: string; readonly effects: number }
  /** Restarts the process with another build. */
  | {
      readonly fault: "upgrade";
      readonly node: string;
      readonly build: string;
      readonly downMs: number;
    }
  | { readonly fault: "crashAll"; readonly downMs: Readonly<Record<string, number>> }
  /** `pause` stops the process. `suspend` also stops the monotonic clock and drops messages. */
  | { readonly fault: "pause" | "suspend"; readonly node: string; readonly forMs: number }
  | { readonly fault: "transfer"; readonly node: string; readonly to?: string }
  | {
      readonly fault: "membership";
      /** The leader that receives the request. */
      readonly node: string;
      readonly changes: readonly MembershipChange[];
      readonly force: boolean;
      /** If set, the leader crashes after this many messages and disk operations. */
      readonly effects?: number;
      /** If set, all processes crash after `afterMs`, and each stays down for its `downMs`. */
      readonly crashAll?: {
        readonly afterMs: number;
        readonly downMs: Readonly<Record<string, number>>;
      };
    }
  | { readonly fault: "diskStall"; readonly node: string; readonly forMs: number }
  | { readonly fault: "diskError" | "diskFull"; readonly node: string }
  /** Corrupts the entry at `index` on the disk, or the snapshot if there is no `index`. */
  | { readonly fault: "bitRot"; readonly node: string; readonly index?: number }
  /**
   * The entry `index` was written to the position of the entry `over`. Both entries are corrupted.
   */
  | {
      readonly fault: "misdirectedWrite";
      readonly node: string;
      readonly index: number;
      readonly over: number;
    }
  /** Deletes the snapshot file. */
  | { readonly fault: "lostSnapshot"; readonly node: string }
  /** The state machine throws in the middle of its next `apply`. */
  | { readonly fault: "applyError"; readonly node: string }
  /** Restarts the process on an empty disk. */
  | { readonly fault: "wipe"; readonly node: string; readonly downMs: number }
  /** Restarts the process on a copy of its disk that is this many `generations` old. */
  | {
      readonly fault: "oldCopy";
      readonly node: string;
      readonly generations: number;
      readonly downMs: number;
    }
  /**
   * Restarts the process on a store of another cluster id. A namesake is a cluster of the same name
   * whose log matches by index and term. A machine without a store of an earlier cluster gets the
   * store of a namesake.
   */
  | Readonly<{ fault: "foreignStore"; node: string; of: "namesake" | "earlierLife" }>
  /** Restarts the process on a copy of the disk of the node `of`. The start must fail. */
  | { readonly fault: "clonedStore"; readonly node: string; readonly of: string }
  /** Takes a snapshot of the machine with its memory, and reverts to it after `forMs`. */
  | { readonly fault: "revert"; readonly node: string; readonly forMs: number }
  /**
   * All servers in the list of `node` restart on empty disks. If no cluster works after `forMs`,
   * the operator recovers one from a remaining store, or empties all disks and bootstraps a new
   * one.
   */
  | Readonly<{
      fault: "wipeInitialVoters";
      node: string;
      forMs: number;
      remedy: "recover" | "form";
    }>
  /** The node's data begins a new cluster of the same name, while the old nodes still run. */
  | { readonly fault: "recover"; readonly node: string; readonly from: "log" | "snapshot" }
  | { readonly fault: "bucketOutage"; readonly nodes: readonly string[]; readonly forMs: number }
  | { readonly fault: "bucketEmptied" }
  /** Restarts the process with the name of another cluster. The start must fail. */
  | { readonly fault: "wrongCluster"; readonly node: string };

/** An action and when it happens, in ms of virtual time. */
export type TimedAction = Action & { readonly atMs: number };

/** The action of one kind of fault. */
export type ActionOf<Fault extends Action["fault"]> = Action & { readonly fault: Fault };
