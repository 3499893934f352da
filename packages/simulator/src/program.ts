// The program of a simulated process: a `RaftNode` on simulated ports. Clients and operators call it through callbacks, because
// they outlive the process, and its promises do not.

import {
  type Configuration,
  type EntryId,
  isQuorateError,
  type LogWrite,
  type Message,
  type NodeId,
} from "@quorate/contracts";
import type { MembershipChange } from "@quorate/core";
import type { Consistency, NodeStatus, Proposed, Queried, RaftNodeOptions, RaftTuning } from "@quorate/node";
import type { Build, SimulatedNode } from "./builds/build.ts";
import type { SnapshotSettings } from "./options.ts";
import type { ProcessClock } from "./ports/clock.ts";
import type { Disk } from "./ports/disk.ts";
import type { SnapshotImage } from "./ports/log-image.ts";
import { type Network, SimulatedTransport } from "./ports/network.ts";
import type { Process } from "./ports/process.ts";
import { SimulatedSnapshots } from "./ports/snapshots.ts";
import { SimulatedStorage } from "./ports/storage.ts";
import type { WatchedStateMachine } from "./watched-state-machine.ts";
import type { World } from "./world/world.ts";

/** Timeout of calls at the node, in ms. */
const CALL_TIMEOUT_MS = 1_000;

/** The end of a client's call. A call to a process that crashes has none. */
export type Outcome<T> = { readonly value: T } | { readonly failure: CallFailure };

/** Why a call was not answered. */
export type CallFailure = {
  /** A `QUORATE_…` code; undefined if the state machine threw. */
  readonly code: string | undefined;
  readonly message: string;
  /** `none`: it certainly had no effect. */
  readonly outcome: "none" | "unknown";
  /** The leader, if the failure names it. */
  readonly leaderId: NodeId | undefined;
};

/** Observes a program; called before each effect. */
export type Witness = {
  readonly received: (message: Message) => void;
  readonly sent: (message: Message) => void;
  readonly written: (write: LogWrite) => void;
  readonly compacted: (base: EntryId) => void;
  readonly snapshotTaken: (snapshot: SnapshotImage) => void;
  /** The node has stopped by itself. */
  readonly failed: (code: string) => void;
  readonly report: (property: string, message: string) => void;
};

export type ProgramParts<Query, Answer, Result> = {
  readonly id: NodeId;
  readonly clusterId: string;
  readonly build: Build;
  /** The initial configuration of the cluster. */
  readonly founders: Configuration;
  readonly raft: RaftTuning;
  readonly snapshots: SnapshotSettings | undefined;
  readonly maxMessageBytes: number;
  readonly world: World;
  readonly network: Network;
  readonly process: Process;
  readonly clock: ProcessClock;
  readonly disk: Disk;
  readonly random: () => number;
  readonly stateMachine: WatchedStateMachine<Query, Answer, Result>;
  readonly witness: Witness;
};

/** A running node. */
export class Program<Query, Answer, Result> {
  readonly #node: SimulatedNode<Query, Answer, Result>;
  readonly #process: Process;
  readonly #world: World;

  constructor(node: SimulatedNode<Query, Answer, Result>, { process, world }: { process: Process; world: World }) {
    this.#node = node;
    this.#process = process;
    this.#world = world;
  }

  /** Rejects if the node refuses to start. Stays pending if the process crashes before. */
  static async start<Query, Answer, Result>(
    parts: ProgramParts<Query, Answer, Result>,
  ): Promise<Program<Query, Answer, Result>> {
    const { id, clusterId, build, founders, raft, clock, random, stateMachine } = parts;
    const { world, process, disk, network, maxMessageBytes, snapshots, witness } = parts;
    const options: RaftNodeOptions<Query, Answer, Result> = {
      clusterId,
      nodeId: id,
      configuration: founders,
      storage: new SimulatedStorage({ world, process, disk, onWrite: witness.written, onCompact: witness.compacted }),
      transport: new SimulatedTransport({
        nodeId: id,
        network,
        process,
        maxMessageBytes,
        codec: build.codec,
        onReceive: witness.received,
        onSend: witness.sent,
      }),
      clock,
      stateMachine,
      ...(snapshots !== undefined && {
        snapshots: {
          store: new SimulatedSnapshots({ world, process, disk, onCommit: witness.snapshotTaken }),
          ...snapshots,
        },
      }),
      random,
      raft,
      onEvent: (event) => {
        if (event.type === "failed" && process.isAlive) witness.failed(event.code);
      },
    };
    const host = { world, process, clock, random, watch: stateMachine.watch, report: witness.report };
    return new Program(await build.start(options, host), parts);
  }

  status(): NodeStatus {
    return this.#node.currentStatus();
  }

  explain(): string {
    return this.#node.explain();
  }

  propose(data: Uint8Array, onEnd: (outcome: Outcome<Proposed<Result>>) => void): void {
    this.#call(this.#node.propose(data, { timeoutMs: CALL_TIMEOUT_MS }), onEnd);
  }

  query(
    query: Query,
    options: { readonly consistency: Consistency; readonly forward: boolean },
    onEnd: (outcome: Outcome<Queried<Answer>>) => void,
  ): void {
    this.#call(this.#node.query(query, { ...options, timeoutMs: CALL_TIMEOUT_MS }), onEnd);
  }

  /** Calls `onDone` when this node knows another leader; never if the transfer fails. */
  transferLeadership(to: NodeId | undefined, onDone: () => void): void {
    this.#node.transferLeadership(to).then(onDone, () => undefined);
    this.#world.promisesSettled();
  }

  /** Calls `onDone` when the change is committed; never if it fails. */
  changeMembership(
    changes: readonly MembershipChange[],
    { force, onDone }: { readonly force: boolean; readonly onDone: () => void },
  ): void {
    this.#node.changeMembership(changes, { force }).then(onDone, () => undefined);
    this.#world.promisesSettled();
  }

  #call<T>(promise: Promise<T>, onEnd: (outcome: Outcome<T>) => void): void {
    const process = this.#process;
    // Until then, any turn of the node may settle the promise.
    process.openCalls += 1;
    const end = (outcome: Outcome<T>): void => {
      process.openCalls -= 1;
      if (process.isAlive) onEnd(outcome);
    };
    promise.then(
      (value) => end({ value }),
      (error: unknown) => end({ failure: failureOf(error) }),
    );
    this.#world.promisesSettled();
  }
}

function failureOf(error: unknown): CallFailure {
  // By its code: the node may run a build that has an error class of its own.
  if (!isQuorateError(error)) {
    return { code: undefined, message: String(error), outcome: "none", leaderId: undefined };
  }
  const { code, message, outcome, details } = error;
  const leaderId = details["leaderId"];
  return {
    code,
    message,
    outcome: outcome === "unknown" ? "unknown" : "none",
    leaderId: typeof leaderId === "string" ? leaderId : undefined,
  };
}
