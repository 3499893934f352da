// Types for the options to `simulate`, and for the resolved settings that defaults.ts produces from
// them.

import type { StateMachine } from "@quorate/contracts";
import type { RaftTuning } from "@quorate/raft";
import type { Build } from "../builds/build.ts";
import type { TimedAction } from "../faults/action.ts";
import type { FaultChoice, FaultOptions } from "../faults/fault-options.ts";
import type { Workload } from "../workload/operation.ts";
import type { LastingDelay } from "./lasting-delay.ts";
import type { Stall } from "./stall.ts";

/** Options for a simulation. Only `seed`, `stateMachine` and `workload` are required. */
export type SimulationOptions<Query, QueryResult, Result> = {
  /** The seed for all random choices. Must be a safe integer. */
  readonly seed: number;
  /** The initial number of voters, from 1 to 9. Defaults to 3, or 2 if `witness` is set. */
  readonly nodes?: number;
  /**
   * Enables the `witness` option on every node, with a simulated bucket as the `archive`. Defaults
   * to false.
   */
  readonly witness?: boolean;
  /**
   * Bootstraps the cluster from a single node that lists only itself as a member. The simulated
   * operator then adds the other `nodes`. By default, this is chosen from the seed if `faults` is
   * `swarm`, and is false otherwise.
   */
  readonly startsAlone?: boolean;
  /**
   * The number of spare nodes available to join the cluster, from 0 to 4. Chosen from the seed by
   * default.
   */
  readonly spares?: number;
  /** How long to inject faults for, in milliseconds of virtual time. Defaults to 10,000. */
  readonly durationMs?: number;
  /**
   * How long the cluster has to start serving clients again after the last fault, in milliseconds.
   * Defaults to 10,000, or to 60,000 if `witness` is set, because a leader only checks its ticket
   * every 30 seconds.
   */
  readonly recoveryMs?: number;
  /**
   * Which faults to inject. Defaults to `swarm`.
   *
   * - `swarm`: the kinds of fault and their intensities are chosen from the seed.
   * - `all`: every kind of fault, at its usual intensity.
   * - `none`: no faults.
   * - An object: sets the intensity of each listed kind, and disables all the others.
   */
  readonly faults?: FaultChoice;
  /**
   * Makes random faults less frequent and longer-lasting by this factor, from 1 to 1000. Use it for
   * clusters with long timeouts. Defaults to 1.
   */
  readonly stretch?: number;
  /**
   * Raft options for every node. Timeouts are fixed unless you set `adaptive`. By default, adaptive
   * timing, pre-vote, the leader lease and `maxClockDrift` are chosen from the seed.
   */
  readonly raft?: RaftTuning;
  /**
   * Ignores `raft` and gives each node its own random timeouts, safeguards (such as pre-vote) and
   * limits, which can also change when the node restarts. Defaults to false if `raft` is set or
   * `faults` isn't `swarm`, and is chosen from the seed otherwise.
   */
  readonly mixedSettings?: boolean;
  /**
   * The number of extra readers, from 0 to 1000, that repeat the clients' queries against random
   * nodes using `lease` consistency. If there are any, half of the clients' own reads use `lease`
   * too. By default, up to 3 are chosen from the seed if `faults` is `swarm` or `all` and `raft`
   * isn't set. Otherwise the default is 0.
   */
  readonly leaseReaders?: number;
  /**
   * Makes clients send every other write to a random node, with the `forward` option set. By
   * default, this is chosen from the seed if `faults` is `swarm`, and is false otherwise.
   */
  readonly forwardsProposals?: boolean;
  /**
   * A sustained slowdown to apply after the cluster has recovered, or `false` for none. The cluster
   * must elect a new leader within 60 seconds despite the slowdown. By default, this is chosen from
   * the seed if `faults` is `swarm`, and is false otherwise.
   */
  readonly lastingDelay?: LastingDelay | false;
  /**
   * A stall to inject once the cluster has recovered from the other faults, or `false` for none. By
   * default, `simulate` chooses this from the seed if `faults` is `swarm`, and it's false
   * otherwise.
   */
  readonly stall?: Stall | false;
  /**
   * Ends the run by reverting an idle leader's VM to a memory snapshot, after which that leader must
   * not commit anything. This executes the run twice. Defaults to false.
   */
  readonly revertsLeader?: boolean;
  /**
   * Gives the nodes a `bootstrapUntil` deadline that expires once the cluster has bootstrapped.
   * Without one, nodes reject voter changes that their configured member lists don't cover. By
   * default, this is chosen from the seed if `faults` is `swarm`, and is true otherwise.
   */
  readonly bootstrapUntil?: boolean;
  /**
   * Lets nodes restart with a different member list. By default, this is chosen from the seed if
   * `faults` is `swarm`, and is false otherwise.
   */
  readonly changingLists?: boolean;
  /**
   * Lets the `wipeInitialVoters` and `recover` faults replace the cluster with a new one. Defaults
   * to true.
   */
  readonly mayLoseCluster?: boolean;
  /**
   * How often nodes take snapshots, or `false` to disable them. By default, the interval is chosen
   * from the seed and is much shorter than in production.
   */
  readonly snapshots?: SnapshotSettings | false;
  /**
   * The maximum number of extra runs to spend shrinking a failure, or 0 to disable shrinking.
   * Defaults to 60.
   */
  readonly shrinkRuns?: number;
  /** A fixed schedule of faults to inject instead of random ones. See `result.script`. */
  readonly script?: readonly TimedAction[];
  /** The number of concurrent clients. Defaults to 4. */
  readonly clients?: number;
  /** The maximum time a client waits between operations, in milliseconds. Defaults to 200. */
  readonly thinkMs?: number;
  /**
   * The transport's maximum message size in bytes. Defaults to either 65,536 or 8192, chosen from
   * the seed.
   */
  readonly maxMessageBytes?: number;
  /**
   * The software versions to run, oldest first. Every node starts on the first version, and the
   * `upgrade` fault upgrades and downgrades them. Defaults to `[presentBuild]`.
   */
  readonly builds?: readonly Build[];
  /** Creates an empty state machine. Called every time a node starts. */
  readonly stateMachine: () => StateMachine<Query, QueryResult, Result>;
  /** Generates the operations that clients send. */
  readonly workload: Workload<Query, QueryResult, Result>;
};

/**
 * Controls how often a node takes snapshots, and how many log entries it keeps after compaction.
 */
export type SnapshotSettings = {
  readonly everyEntries: number;
  readonly retainEntries: number;
  /**
   * Bytes of padding to add to every snapshot, so that transferring it takes many messages.
   * Defaults to 0.
   */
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

/** Names of the options that control how the cluster bootstraps. */
export type Bootstrap = "startsAlone" | "bootstrapUntil" | "changingLists" | "mayLoseCluster";

/** A run's serializable options, with defaults filled in. */
export type Settings = Required<
  Pick<
    AnyOptions,
    | Sizes
    | "raft"
    | "snapshots"
    | "mixedSettings"
    | "lastingDelay"
    | "stall"
    | "forwardsProposals"
    | Bootstrap
  >
> &
  Pick<AnyOptions, "witness" | "revertsLeader" | "stretch" | "script"> & {
    readonly faults: FaultOptions;
  };
