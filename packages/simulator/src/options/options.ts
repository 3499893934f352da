// The options of `simulate`, and the settings that result from them. defaults.ts converts the
// options to the settings.

import type { StateMachine } from "@quorate/contracts";
import type { RaftTuning } from "@quorate/raft";
import type { Build } from "../builds/build.ts";
import type { TimedAction } from "../faults/action.ts";
import type { FaultChoice, FaultOptions } from "../faults/fault-options.ts";
import type { Workload } from "../workload/operation.ts";
import type { LastingDelay } from "./lasting-delay.ts";

/** The options of a simulation. Only `seed`, `stateMachine` and `workload` are required. */
export type SimulationOptions<Query, QueryResult, Result> = {
  /** Seed of all random choices. A safe integer. */
  readonly seed: number;
  /** How many voters the cluster has at first, 1 to 9. Default 3, or 2 with `witness`. */
  readonly nodes?: number;
  /** Gives the nodes a simulated bucket as `archive`, and the option `witness`. Default false. */
  readonly witness?: boolean;
  /**
   * One node bootstraps the cluster and lists only itself. The operator then adds the other
   * `nodes`. Default: the seed chooses if `faults` is `swarm`, else false.
   */
  readonly startsAlone?: boolean;
  /** The number of spare nodes that can be added, 0 to 4. Default: the seed chooses. */
  readonly spares?: number;
  /** How long faults are injected, in ms of virtual time. Default 10 000. */
  readonly durationMs?: number;
  /**
   * The time after the last fault in which the cluster must serve again, in ms. Default 10 000, or
   * 60 000 with `witness`, because a leader checks its ticket only every 30 s.
   */
  readonly recoveryMs?: number;
  /**
   * The faults to inject. Default `swarm`.
   *
   * - `swarm`: the seed chooses the kinds and their strengths.
   * - `all`: every kind at its usual strength.
   * - `none`: no faults.
   * - An object: the strengths of single kinds. All other kinds are off.
   */
  readonly faults?: FaultChoice;
  /**
   * Makes random faults rarer and longer by this factor, for clusters with long timeouts. 1
   * to 1000. Default 1.
   */
  readonly stretch?: number;
  /**
   * The protocol options of all nodes. Timing is fixed unless `adaptive` is set. By default, the
   * seed chooses the kind of timing, pre-vote, the leader lease and `maxClockDrift`.
   */
  readonly raft?: RaftTuning;
  /**
   * Replaces `raft` by random timeouts, protections and limits for each node, which also change
   * at restarts. Default: false if `raft` is given or `faults` is not `swarm`, else the seed
   * chooses.
   */
  readonly mixedSettings?: boolean;
  /**
   * The number of readers that repeat the clients' queries at random nodes with the level `lease`,
   * 0 to 1000. Every second read of a client then has that level too. Default: the seed chooses
   * up to 3 if `faults` is `swarm` or `all` and `raft` is not given, else 0.
   */
  readonly leaseReaders?: number;
  /**
   * Clients send every second write to a random node, with the option `forward`. Default: the seed
   * chooses if it chooses the faults, and otherwise false.
   */
  readonly forwardsProposals?: boolean;
  /**
   * A delay that begins after the recovery, and under which the cluster must replace its leader
   * within 60 s; `false` for none. Default: the seed chooses if `faults` is `swarm`, else none.
   */
  readonly lastingDelay?: LastingDelay | false;
  /**
   * Gives the nodes a `bootstrapUntil` that expires when the cluster has bootstrapped. Without it,
   * they reject changes of the voters that their lists do not cover. Default: the seed chooses if
   * `faults` is `swarm`, else true.
   */
  readonly bootstrapUntil?: boolean;
  /** Nodes may restart with another list of members. Default: the seed chooses for `swarm`. */
  readonly changingLists?: boolean;
  /** Allows `wipeInitialVoters` and `recover` to replace the cluster by a new one. Default true. */
  readonly mayLoseCluster?: boolean;
  /**
   * How often nodes take snapshots, or `false` for never. By default, the seed chooses a much
   * shorter interval than in production.
   */
  readonly snapshots?: SnapshotSettings | false;
  /** Maximum number of runs for shrinking a failed one; 0 disables shrinking. Default 60. */
  readonly shrinkRuns?: number;
  /** Faults with their times, to inject instead of random faults. See `result.script`. */
  readonly script?: readonly TimedAction[];
  /** Number of concurrent clients. Default 4. */
  readonly clients?: number;
  /** Maximum pause of a client between two operations in ms. Default 200. */
  readonly thinkMs?: number;
  /**
   * Maximum message size of the transport in bytes. Default: 65 536 or 8192, chosen by the seed.
   */
  readonly maxMessageBytes?: number;
  /**
   * The versions of the code, oldest first. All nodes start with the first version, and the fault
   * `upgrade` moves them forwards and back. Default: `[presentBuild]`.
   */
  readonly builds?: readonly Build[];
  /** Creates an empty state machine. Called at every start of a node. */
  readonly stateMachine: () => StateMachine<Query, QueryResult, Result>;
  /** Creates the operations of the clients. */
  readonly workload: Workload<Query, QueryResult, Result>;
};

/** How often a node takes snapshots, and how many entries it retains in the log. */
export type SnapshotSettings = {
  readonly everyEntries: number;
  readonly retainEntries: number;
  /** Padding in every snapshot, in bytes, so that a snapshot needs many messages. Default 0. */
  readonly ballastBytes?: number;
};

export type AnyOptions = SimulationOptions<never, unknown, unknown>;
type Sizes =
  | "seed"
  | "nodes"
  | "spares"
  | "durationMs"
  | "recoveryMs"
  | "clients"
  | "leaseReaders"
  | "thinkMs"
  | "maxMessageBytes";

/** The options that control how a cluster bootstraps. */
export type Bootstrap = "startsAlone" | "bootstrapUntil" | "changingLists" | "mayLoseCluster";

/** The serializable options of a run, with their defaults filled in. */
export type Settings = Required<
  Pick<
    AnyOptions,
    | Sizes
    | "raft"
    | "snapshots"
    | "mixedSettings"
    | "lastingDelay"
    | "forwardsProposals"
    | Bootstrap
  >
> &
  Pick<AnyOptions, "witness" | "stretch" | "script"> & { readonly faults: FaultOptions };
