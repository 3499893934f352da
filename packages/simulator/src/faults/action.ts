// The actions of the nemesis as plain data. A list of them is a script that a run can follow instead of random faults. An
// action contains all its random choices, so the same script has the same effects.

import type { MembershipChange, MessageType } from "@quorate/core";

/** One direction between two nodes, for example `n1>n2`. */
export type LinkName = `${string}>${string}`;

/** One fault. It has no effect if its target does not exist when another run follows the script. */
export type Action =
  | {
      readonly fault: "partition" | "isolate" | "oneWay" | "bridge";
      readonly links: readonly LinkName[];
      readonly forMs: number;
    }
  /** Down, up, down, up, each for a while. */
  | {
      readonly fault: "flap";
      readonly links: readonly LinkName[];
      readonly periodsMs: readonly number[];
    }
  /** Messages pass one by one, with a delay each; messages that wait too long are dropped. */
  | Readonly<{ fault: "slowLink"; links: readonly LinkName[]; messageMs: number; forMs: number }>
  /** The next such message to a node waits until this field of the node has changed, but no longer than `forMs`. */
  | Readonly<{
      fault: "hold";
      node: string;
      message: MessageType;
      until: "role" | "term" | "leaderId";
      forMs: number;
    }>
  | { readonly fault: "crash"; readonly node: string; readonly downMs: number }
  /** Dies after so many effects on the outside world. `node` may be `next leader`. */
  | { readonly fault: "crashMidTurn"; readonly node: string; readonly effects: number }
  /** The process is stopped, and started with another build. */
  | {
      readonly fault: "upgrade";
      readonly node: string;
      readonly build: string;
      readonly downMs: number;
    }
  | { readonly fault: "crashAll"; readonly downMs: Readonly<Record<string, number>> }
  /** Stops only the process, or the whole machine with its monotonic clock. */
  | { readonly fault: "pause" | "suspend"; readonly node: string; readonly forMs: number }
  | { readonly fault: "transfer"; readonly node: string; readonly to?: string }
  | {
      readonly fault: "membership";
      /** The leader that is asked. */
      readonly node: string;
      readonly changes: readonly MembershipChange[];
      readonly force: boolean;
      /** The leader dies after so many effects. */
      readonly effects?: number;
      /** All processes die after so many ms, each for so long. */
      readonly crashAll?: {
        readonly afterMs: number;
        readonly downMs: Readonly<Record<string, number>>;
      };
    }
  | { readonly fault: "diskStall"; readonly node: string; readonly forMs: number }
  | { readonly fault: "diskError" | "diskFull"; readonly node: string }
  /** A bit changes on the disk: in an entry, or in the snapshot if no index is given. */
  | { readonly fault: "bitRot"; readonly node: string; readonly index?: number }
  /** The record of an entry was written where another one belongs: one is not there, the other one is overwritten. */
  | {
      readonly fault: "misdirectedWrite";
      readonly node: string;
      readonly index: number;
      readonly over: number;
    }
  /** The file of the snapshot is gone. */
  | { readonly fault: "lostSnapshot"; readonly node: string }
  /** The state machine throws in the middle of its next batch. */
  | { readonly fault: "applyError"; readonly node: string }
  /** The process dies, and comes back on an empty disk. */
  | { readonly fault: "wipe"; readonly node: string; readonly downMs: number }
  /** The process dies, and comes back on a copy of its disk from before the latest `generations` of its store. */
  | {
      readonly fault: "oldCopy";
      readonly node: string;
      readonly generations: number;
      readonly downMs: number;
    }
  /**
   * The process is started on a store of another cluster id. A namesake's log matches by index and
   * term. A machine that has no store of an earlier life gets that of a namesake.
   */
  | Readonly<{ fault: "foreignStore"; node: string; of: "namesake" | "earlierLife" }>
  /** The process is started on a copy of the disk of the member `of`, which must fail. */
  | { readonly fault: "clonedStore"; readonly node: string; readonly of: string }
  /** A snapshot of the machine is taken, with its memory. After `forMs` it is set back to that. */
  | { readonly fault: "revert"; readonly node: string; readonly forMs: number }
  /**
   * All servers in the list of `node` restart on empty disks. If no cluster works after `forMs`,
   * the operator recovers one from a remaining store, or empties all disks and forms a new one.
   */
  | Readonly<{ fault: "wipeFounders"; node: string; forMs: number; remedy: "recover" | "form" }>
  /** The node's data begins a new cluster of the same name, while the old members still run. */
  | { readonly fault: "recover"; readonly node: string; readonly from: "log" | "snapshot" }
  /** The process is stopped and started with the name of another cluster, which must fail. */
  | { readonly fault: "wrongCluster"; readonly node: string };

/** An action and when it happens, in ms of virtual time. */
export type TimedAction = Action & { readonly atMs: number };

/** The action of one kind of fault. */
export type ActionOf<Fault extends Action["fault"]> = Action & { readonly fault: Fault };
