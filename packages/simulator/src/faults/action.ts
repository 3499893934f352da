// Represents the nemesis's actions as plain data. A list of actions forms a script, which a run can
// replay instead of generating random faults. Each action records all of its random choices, so a
// script always has the same effect.

import type { MembershipChange, MessageType } from "@quorate/core";

/** A one-way link between two nodes, such as `n1>n2`. */
export type LinkName = `${string}>${string}`;

/**
 * A single fault. When replayed from a script, an action has no effect if its target isn't running
 * at the time.
 */
export type Action =
  | {
      readonly fault: "partition" | "isolate" | "oneWay" | "bridge";
      readonly links: readonly LinkName[];
      readonly forMs: number;
    }
  /** Takes the links down and back up repeatedly. `periodsMs` gives the length of each phase. */
  | {
      readonly fault: "flap";
      readonly links: readonly LinkName[];
      readonly periodsMs: readonly number[];
    }
  /**
   * Makes each message occupy the link for `messageMs`. Messages that would have to queue for too
   * long are dropped.
   */
  | Readonly<{ fault: "slowLink"; links: readonly LinkName[]; messageMs: number; forMs: number }>
  /**
   * Holds back the next `message` sent to the node until the status field named by `until` changes,
   * or for at most `forMs`.
   */
  | Readonly<{
      fault: "hold";
      node: string;
      message: MessageType;
      until: "role" | "term" | "leaderId";
      forMs: number;
    }>
  | { readonly fault: "crash"; readonly node: string; readonly downMs: number }
  /**
   * Crashes the process after another `effects` messages and disk operations. Set `node` to `next
   * leader` to target whichever node is elected next.
   */
  | { readonly fault: "crashMidTurn"; readonly node: string; readonly effects: number }
  /** Calls `close`. The process exits once that resolves, and restarts `downMs` later. */
  | {
      readonly fault: "shutdown";
      readonly node: string;
      readonly timeoutMs: number;
      readonly downMs: number;
      /** If set, the process crashes after this many messages and disk operations. */
      readonly effects?: number;
    }
  /** Restarts the process on a different build. */
  | {
      readonly fault: "upgrade";
      readonly node: string;
      readonly build: string;
      readonly downMs: number;
    }
  | { readonly fault: "crashAll"; readonly downMs: Readonly<Record<string, number>> }
  /**
   * `pause` freezes the process. `suspend` additionally stops its monotonic clock and drops its
   * messages.
   */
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
  /** Corrupts the on-disk entry at `index`, or the snapshot if `index` is omitted. */
  | { readonly fault: "bitRot"; readonly node: string; readonly index?: number }
  /**
   * Simulates the entry at `index` being written on top of the entry at `over`, which corrupts
   * both.
   */
  | {
      readonly fault: "misdirectedWrite";
      readonly node: string;
      readonly index: number;
      readonly over: number;
    }
  /** Deletes the snapshot file. */
  | { readonly fault: "lostSnapshot"; readonly node: string }
  /** Makes the state machine throw partway through its next `apply` call. */
  | { readonly fault: "applyError"; readonly node: string }
  /** Restarts the process with an empty disk. */
  | { readonly fault: "wipe"; readonly node: string; readonly downMs: number }
  /** Restarts the process with an old copy of its disk. `generations` sets how far back to go. */
  | {
      readonly fault: "oldCopy";
      readonly node: string;
      readonly generations: number;
      readonly downMs: number;
    }
  /**
   * Restarts the process with a store from a different cluster ID. A namesake is another cluster
   * with the same name, whose log has matching indexes and terms. If the host has no store from an
   * earlier cluster, `earlierLife` falls back to `namesake`.
   */
  | Readonly<{ fault: "foreignStore"; node: string; of: "namesake" | "earlierLife" }>
  /**
   * Restarts the process with a copy of the disk from the node named by `of`. The node must refuse
   * to start.
   */
  | { readonly fault: "clonedStore"; readonly node: string; readonly of: string }
  /** Takes a VM snapshot of the host, including its memory, and reverts to it after `forMs`. */
  | { readonly fault: "revert"; readonly node: string; readonly forMs: number }
  /**
   * Restarts every server in `node`'s member list with an empty disk. If there's no working cluster
   * after `forMs`, the operator either recovers one from a surviving store, or wipes all the disks
   * and bootstraps a new one.
   */
  | Readonly<{
      fault: "wipeInitialVoters";
      node: string;
      forMs: number;
      remedy: "recover" | "form";
    }>
  /**
   * Creates a new cluster with the same name from the node's data, while the old nodes are still
   * running.
   */
  | { readonly fault: "recover"; readonly node: string; readonly from: "log" | "snapshot" }
  | { readonly fault: "bucketOutage"; readonly nodes: readonly string[]; readonly forMs: number }
  | { readonly fault: "bucketEmptied" }
  /** Restarts the process with another cluster's name. The node must refuse to start. */
  | { readonly fault: "wrongCluster"; readonly node: string };

/** An action and the virtual time at which it happens, in milliseconds. */
export type TimedAction = Action & { readonly atMs: number };

/** The action type for a particular kind of fault. */
export type ActionOf<Fault extends Action["fault"]> = Action & { readonly fault: Fault };
