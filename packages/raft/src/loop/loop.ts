// The interface between the loop in raft-node.ts and the parts that work for it: the inputs that
// the parts produce, and the functions that they may call.

import type {
  Clock,
  LogStorage,
  StoredSnapshot,
  Transport,
  TransportEvent,
} from "@quorate/contracts";
import type { Entry, Message as RaftMessage, Raft } from "@quorate/core";
import type { NodeEvent } from "../api.ts";
import type { Descent } from "../members/identity/descent.ts";
import type { Metadata } from "../members/identity/metadata.ts";
import type { Capacity } from "./capacity.ts";

/** Everything that happens to a node, except the calls of its methods. */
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
  | { readonly type: "metadataStored"; readonly metadata: Metadata }
  | { readonly type: "storageFailed"; readonly error: unknown };

/** The loop as the parts of a node use it. */
export type Loop = {
  readonly raft: Raft;
  readonly clock: Clock;
  readonly storage: LogStorage;
  /** Only `Members` sends through the transport. Other parts use `send`. */
  readonly transport: Transport;
  readonly capacity: Capacity;
  /** Returns the durable id of the cluster whose data this node stores. */
  readonly clusterId: () => string;
  /** Undefined unless that cluster was restored. */
  readonly descent: () => Descent | undefined;
  /** Sends a message with the stamp by which its receiver recognises this process. */
  readonly send: (message: RaftMessage) => void;
  /** Handles an input, unless the node has stopped. */
  readonly input: (input: Input) => void;
  /** Reports the error of a store as an input, which stops the node unless its files are lost. */
  readonly onStorageFailed: (error: unknown) => void;
  /** Requests a turn, in which the outputs of the core are performed. */
  readonly scheduleTurn: () => void;
  readonly publish: (event: NodeEvent) => void;
};
