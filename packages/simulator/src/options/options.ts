// The options of a simulation, and the defaults that the seed chooses.

import type { RaftTuning } from "@quorate/node";
import type { StateMachine } from "@quorate/contracts";
import { check } from "@quorate/contracts/internal";
import type { Build } from "../builds/build.ts";
import type { TimedAction } from "../faults/action.ts";
import {
  expandFaults,
  type FaultChoice,
  faultKinds,
  type FaultOptions,
  isRate,
} from "../faults/fault-options.ts";
import { drawLastingDelay, type LastingDelay, lastingDelayShape } from "../faults/lasting-delay.ts";
import { checkOption, invalidOption } from "./invalid-option.ts";
import { drawTuning } from "./member-settings.ts";
import type { SimulationStep } from "../run/step.ts";
import type { Workload } from "../workload/operation.ts";
import type { SeededRandom } from "../world/random.ts";

/** The options of a simulation. Only `seed`, `stateMachine` and `workload` are required. */
export type SimulationOptions<Query, Answer, Result> = {
  /** Seed of all random choices. A safe integer. */
  readonly seed: number;
  /** How many voters the cluster has at first, 1 to 9. Default 3. */
  readonly nodes?: number;
  /**
   * One node forms the cluster and lists only itself. The operator then adds the other `nodes`.
   * Default: the seed chooses if `faults` is `swarm`, else false.
   */
  readonly startsAlone?: boolean;
  /** Number of further nodes that can be added to the cluster, 0 to 4. Default: chosen by the seed. */
  readonly spares?: number;
  /** How long faults are injected, in ms of virtual time. Default 10 000. */
  readonly durationMs?: number;
  /** Maximum time from the last fault until the cluster serves all clients again, in ms. Default 10 000. */
  readonly recoveryMs?: number;
  /**
   * The faults to inject. `swarm` (default): the seed chooses kinds and strengths. `all`: every kind. `none`: no faults.
   * An object gives the strengths of single kinds; all others are off.
   */
  readonly faults?: FaultChoice;
  /** Makes random faults so many times rarer and longer, for clusters with long timeouts: 1 to 1000. Default 1. */
  readonly stretch?: number;
  /** Protocol options of all nodes; timing is fixed unless `adaptive` is set. Default: the seed chooses that and the protections. */
  readonly raft?: RaftTuning;
  /**
   * Replaces `raft` by random timeouts, protections and limits for each member, which also change
   * at restarts. Default: false if `raft` is given or `faults` is not `swarm`, else the seed
   * chooses.
   */
  readonly mixedSettings?: boolean;
  /**
   * A delay that begins after the recovery, and under which the cluster must replace its leader
   * within 60 s; `false` for none. Default: the seed chooses if `faults` is `swarm`, else none.
   */
  readonly lastingDelay?: LastingDelay | false;
  /**
   * Gives the nodes a `formUntil` that expires when the cluster has formed. Without it, they refuse
   * changes of the voters that their lists do not cover. Default: the seed chooses if `faults` is
   * `swarm`, else true.
   */
  readonly formUntil?: boolean;
  /** Nodes may restart with another list of members. Default: the seed chooses for `swarm`. */
  readonly changingLists?: boolean;
  /** Allows `wipeFounders` and `recover` to replace the cluster by a new one. Default true. */
  readonly mayLoseCluster?: boolean;
  /** How often snapshots are taken; `false` for never. Default: chosen by the seed, much more often than in production. */
  readonly snapshots?: SnapshotSettings | false;
  /** Maximum number of runs for shrinking a failed one; 0 disables shrinking. Default 60. */
  readonly shrinkRuns?: number;
  /** Address of the playground for links to failed runs. Default: `PLAYGROUND_URL`. */
  readonly playgroundUrl?: string;
  /** Faults with their times, instead of random ones: the script of an earlier run, or a part of it. */
  readonly script?: readonly TimedAction[];
  /** Number of concurrent clients. Default 4. */
  readonly clients?: number;
  /** Maximum pause of a client between two operations in ms. Default 200. */
  readonly thinkMs?: number;
  /** Maximum message size of the transport in bytes. Default: 65 536 or 8192, chosen by the seed. */
  readonly maxMessageBytes?: number;
  /**
   * Versions of the code, oldest first: all nodes begin with the first, and the fault `upgrade` rolls them on and back.
   * Default: only the version that this package depends on.
   */
  readonly builds?: readonly Build[];
  /** Creates an empty state machine. Called at every start of a node. */
  readonly stateMachine: () => StateMachine<Query, Answer, Result>;
  /** Creates the operations of the clients. */
  readonly workload: Workload<Query, Answer, Result>;
  /** Called after every visible event. Not called while a failed run is shrunk. */
  readonly onStep?: (step: SimulationStep) => void;
};

/** How often a node takes snapshots, and how many entries it retains in the log. */
export type SnapshotSettings = {
  readonly everyEntries: number;
  readonly retainEntries: number;
  /** Additional bytes in every snapshot, so that it needs many messages. Default 0. */
  readonly ballastBytes?: number;
};

type AnyOptions = SimulationOptions<never, unknown, unknown>;
type Sizes =
  | "seed"
  | "nodes"
  | "spares"
  | "durationMs"
  | "recoveryMs"
  | "clients"
  | "thinkMs"
  | "maxMessageBytes";

type Forming = "startsAlone" | "formUntil" | "changingLists" | "mayLoseCluster";

/** The serializable options of a run, with their defaults filled in. */
export type Settings = Required<
  Pick<AnyOptions, Sizes | "raft" | "snapshots" | "mixedSettings" | "lastingDelay" | Forming>
> &
  Pick<AnyOptions, "stretch" | "script"> & { readonly faults: FaultOptions };

/** Fills in the defaults. Throws `QUORATE_OPTIONS_INVALID` with the invalid option. */
export function expandOptions(
  options: Omit<AnyOptions, "stateMachine" | "workload">,
  random: SeededRandom,
): Settings {
  // Separate random sources: an explicit value for one option does not change the random values of the others.
  const [faultSource, tuningSource, snapshotSource] = [random.fork(), random.fork(), random.fork()];
  const faults = expandFaults(options.faults ?? "swarm", faultSource);
  const drawnRaft = drawTuning(tuningSource, faults);
  const drawnSpares = faults.membership > 0 ? tuningSource.integer(3) : 0;
  const drawnSnapshots = drawSnapshots(snapshotSource);
  const { raft = drawnRaft, spares = drawnSpares, snapshots = drawnSnapshots.snapshots } = options;
  const {
    nodes = 3,
    durationMs = 10_000,
    recoveryMs = 10_000,
    clients = 4,
    script,
    stretch,
  } = options;
  const { seed, thinkMs = 200, maxMessageBytes = drawnSnapshots.maxMessageBytes } = options;
  if (!Number.isSafeInteger(seed)) throw invalidOption(`seed is ${seed}: give a safe integer`);
  checkOption("nodes", nodes, [1, 9]);
  checkOption("spares", spares, [0, 4]);
  checkOption("durationMs", durationMs, [0, 1e9]);
  checkOption("recoveryMs", recoveryMs, [1, 1e9]);
  checkOption("clients", clients, [0, 1000]);
  checkOption("thinkMs", thinkMs, [0, 1e9]);
  if (snapshots !== false)
    checkOption("snapshots.ballastBytes", snapshots.ballastBytes ?? 0, [0, 2 ** 24]);
  checkOption("maxMessageBytes", maxMessageBytes, [8192, 2 ** 30]);
  checkOption("stretch", stretch ?? 1, [1, 1000]);
  if (script !== undefined) checkScript(script);
  const always = {
    seed,
    nodes,
    spares,
    durationMs,
    recoveryMs,
    faults,
    raft,
    ...expandVariety({ ...options, raft }, tuningSource, options.raft === undefined),
    ...expandForming(options, tuningSource),
    snapshots,
    clients,
    thinkMs,
  };
  return {
    ...always,
    maxMessageBytes,
    ...(stretch !== undefined && { stretch }),
    ...(script && { script }),
  };
}

/** Fills in whether the members differ, and the delay that lasts. */
function expandVariety(
  options: Pick<AnyOptions, "faults" | "raft" | "mixedSettings" | "lastingDelay">,
  random: SeededRandom,
  mayMix: boolean,
): Pick<Settings, "mixedSettings" | "lastingDelay"> {
  const isSwarm = (options.faults ?? "swarm") === "swarm";
  const drawsMixed = random.chance(0.4) && isSwarm && mayMix;
  const drawsDelay = random.chance(0.3) && isSwarm;
  const { mixedSettings = drawsMixed } = options;
  const isAdaptive = !mixedSettings && options.raft?.adaptive === true;
  const { lastingDelay = drawsDelay && drawLastingDelay(random, isAdaptive) } = options;
  if (typeof mixedSettings !== "boolean") throw invalidOption("mixedSettings is not a boolean");
  if (lastingDelay !== false) {
    const hint = "correct this option of simulate";
    check(lastingDelayShape, { name: "lastingDelay", value: lastingDelay, hint });
  }
  return { mixedSettings, lastingDelay };
}

/** Fills in the lists of the nodes, and whether they may form a cluster again. */
function expandForming(
  options: Pick<AnyOptions, "faults" | Forming>,
  random: SeededRandom,
): Pick<Settings, Forming> {
  const isSwarm = (options.faults ?? "swarm") === "swarm";
  const drawsExpiry = random.chance(0.75) || !isSwarm;
  const drawsChanges = random.chance(0.6) && isSwarm;
  const { formUntil = drawsExpiry, changingLists = drawsChanges, mayLoseCluster = true } = options;
  const drawsAlone = random.chance(0.15) && isSwarm;
  const { startsAlone = drawsAlone } = options;
  const forming = { startsAlone, formUntil, changingLists, mayLoseCluster };
  for (const [name, value] of Object.entries(forming)) {
    if (typeof value !== "boolean") throw invalidOption(`${name} is not a boolean`);
  }
  return forming;
}

/** Validates a script, which may come from a file or a link. */
function checkScript(script: unknown): void {
  if (!Array.isArray(script)) throw invalidOption("script is not a list of actions");
  for (const action of script as readonly (Partial<TimedAction> | null)[]) {
    const isAction =
      faultKinds.some((kind) => kind === action?.fault && isRate(kind)) &&
      Number(action?.atMs) >= 0;
    if (!isAction)
      throw invalidOption(
        `script has ${JSON.stringify(action)}: give actions with a fault and atMs`,
      );
  }
}

/** The smaller of the two message sizes. Half of it is for a snapshot chunk. */
const SMALL_MESSAGE_BYTES = 8 * 1024;

/** Chooses frequent snapshots, so that logs are compacted often. Some are so large that they need many chunks. */
function drawSnapshots(random: SeededRandom): Pick<Settings, "snapshots" | "maxMessageBytes"> {
  const everyEntries = 3 + Math.round(random.heavyTail(10, 200));
  const retainEntries = random.chance(0.5) ? 0 : random.integer(20);
  const pieces = Math.round(random.heavyTail(6, 40));
  const isSmall = random.chance(0.3);
  const ballast = isSmall && { ballastBytes: (pieces * SMALL_MESSAGE_BYTES) / 2 };
  const snapshots = random.chance(0.75) && { everyEntries, retainEntries, ...ballast };
  return { snapshots, maxMessageBytes: isSmall ? SMALL_MESSAGE_BYTES : 65_536 };
}
