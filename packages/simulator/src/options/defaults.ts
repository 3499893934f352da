// Validates simulation options and fills in the missing ones, many of them at random from the seed.

import { check } from "@quorate/contracts/adapter-kit";
import type { TimedAction } from "../faults/action.ts";
import { expandFaults, faultKinds, isRate } from "../faults/fault-options.ts";
import type { SeededRandom } from "../world/random.ts";
import { checkOption, optionError } from "./invalid-option.ts";
import { drawLastingDelay, lastingDelaySchema } from "./lasting-delay.ts";
import { drawTuning } from "./node-settings.ts";
import type { AnyOptions, Bootstrap, Settings } from "./options.ts";
import { drawStall, stallSchema } from "./stall.ts";

/** The smaller of the two default message size limits. A snapshot chunk takes up half a message. */
const SMALL_MESSAGE_BYTES = 8 * 1024;

/**
 * Fills in defaults for missing options. Throws `QUORATE_OPTIONS_INVALID` if an option is invalid.
 */
export function expandOptions(
  options: Omit<AnyOptions, "stateMachine" | "workload">,
  random: SeededRandom,
): Settings {
  // Each group of options gets its own random number generator, so that setting one option doesn't
  // change the values chosen for the other groups.
  const faultSource = random.fork();
  const tuningSource = random.fork();
  const snapshotSource = random.fork();
  const { witness = false, revertsLeader = false } = options;
  if (typeof revertsLeader !== "boolean") throw optionError("`revertsLeader` must be a boolean");
  if (typeof witness !== "boolean") throw optionError("`witness` must be a boolean");
  const faults = expandFaults(options.faults ?? "swarm", faultSource, witness);
  const leaseReaders = options.leaseReaders ?? drawLeaseReaders(options, faultSource);
  const drawnRaft = drawTuning(tuningSource, { faults, leaseReaders });
  const drawnSpares = faults.membership > 0 ? tuningSource.integer(3) : 0;
  const drawnSnapshots = drawSnapshots(snapshotSource);
  const {
    seed,
    nodes = witness ? 2 : 3,
    spares = drawnSpares,
    durationMs = 10_000,
    recoveryMs = witness ? 60_000 : 10_000,
    raft = drawnRaft,
    snapshots = drawnSnapshots.snapshots,
    clients = 4,
    thinkMs = 200,
    maxMessageBytes = drawnSnapshots.maxMessageBytes,
    stretch,
    script,
  } = options;
  let settings: Settings = {
    seed,
    nodes,
    spares,
    durationMs,
    recoveryMs,
    faults,
    raft,
    ...expandVariety({ ...options, raft }, tuningSource, options.raft === undefined),
    ...expandBootstrap(options, tuningSource),
    forwardsProposals: expandForwarding(options, tuningSource),
    stall: expandStall(options, tuningSource),
    snapshots,
    clients,
    leaseReaders,
    thinkMs,
    maxMessageBytes,
  };
  if (witness) settings = { ...settings, witness };
  if (revertsLeader) settings = { ...settings, revertsLeader };
  if (stretch !== undefined) settings = { ...settings, stretch };
  if (script !== undefined) settings = { ...settings, script };
  checkSettings(settings);
  return settings;
}

function checkSettings(settings: Settings): void {
  const { seed, snapshots, script } = settings;
  if (!Number.isSafeInteger(seed)) {
    throw optionError(`\`seed\` must be a safe integer, but got ${seed}`);
  }
  checkOption("nodes", settings.nodes, [1, 9]);
  checkOption("spares", settings.spares, [0, 4]);
  checkOption("durationMs", settings.durationMs, [0, 1e9]);
  checkOption("recoveryMs", settings.recoveryMs, [1, 1e9]);
  checkOption("clients", settings.clients, [0, 1000]);
  checkOption("leaseReaders", settings.leaseReaders, [0, 1000]);
  checkOption("thinkMs", settings.thinkMs, [0, 1e9]);
  if (snapshots !== false) {
    checkOption("snapshots.ballastBytes", snapshots.ballastBytes ?? 0, [0, 2 ** 24]);
  }
  checkOption("maxMessageBytes", settings.maxMessageBytes, [8192, 2 ** 30]);
  checkOption("stretch", settings.stretch ?? 1, [1, 1000]);
  if (script !== undefined) checkScript(script);
}

/**
 * Lease reads are off by default when the caller supplies `raft` options, because those options may
 * not allow for the simulated clock drift.
 */
function drawLeaseReaders(
  { faults = "swarm", raft }: Pick<AnyOptions, "faults" | "raft">,
  random: SeededRandom,
): number {
  const isPreset = faults === "swarm" || faults === "all";
  return isPreset && raft === undefined && random.chance(0.5) ? 1 + random.integer(3) : 0;
}

/** Fills in the `mixedSettings` and `lastingDelay` options. */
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
  if (typeof mixedSettings !== "boolean") throw optionError("`mixedSettings` must be a boolean");
  if (lastingDelay !== false) {
    const hint = "fix this option in the call to `simulate()`";
    check(lastingDelaySchema, { name: "lastingDelay", value: lastingDelay, hint });
  }
  return { mixedSettings, lastingDelay };
}

/** Fills in the options that control how the cluster bootstraps. */
function expandBootstrap(
  options: Pick<AnyOptions, "faults" | Bootstrap>,
  random: SeededRandom,
): Pick<Settings, Bootstrap> {
  const isSwarm = (options.faults ?? "swarm") === "swarm";
  const drawsExpiry = random.chance(0.75) || !isSwarm;
  const drawsChanges = random.chance(0.6) && isSwarm;
  const {
    bootstrapUntil = drawsExpiry,
    changingLists = drawsChanges,
    mayLoseCluster = true,
  } = options;
  const drawsAlone = random.chance(0.15) && isSwarm;
  const { startsAlone = drawsAlone } = options;
  const bootstrap = { startsAlone, bootstrapUntil, changingLists, mayLoseCluster };
  for (const [name, value] of Object.entries(bootstrap)) {
    if (typeof value !== "boolean") throw optionError(`\`${name}\` must be a boolean`);
  }
  return bootstrap;
}

function expandForwarding(
  options: Pick<AnyOptions, "faults" | "forwardsProposals">,
  random: SeededRandom,
): boolean {
  const isSwarm = (options.faults ?? "swarm") === "swarm";
  const { forwardsProposals = random.chance(0.35) && isSwarm } = options;
  if (typeof forwardsProposals === "boolean") return forwardsProposals;
  throw optionError("`forwardsProposals` must be a boolean");
}

function expandStall(
  options: Pick<AnyOptions, "faults" | "stall">,
  random: SeededRandom,
): Settings["stall"] {
  const isSwarm = (options.faults ?? "swarm") === "swarm";
  const { stall = random.chance(0.15) && isSwarm && drawStall(random) } = options;
  const hint = "fix this option in the call to `simulate()`";
  if (stall !== false) check(stallSchema, { name: "stall", value: stall, hint });
  return stall;
}

/** Validates a script at run time, since it may have been loaded from a file. */
function checkScript(script: unknown): void {
  if (!Array.isArray(script)) throw optionError("`script` must be an array of actions");
  for (const action of script as readonly (Partial<TimedAction> | null)[]) {
    const isAction =
      faultKinds.some((kind) => kind === action?.fault && isRate(kind)) &&
      Number(action?.atMs) >= 0;
    if (!isAction) {
      throw optionError(
        "each action in `script` must have a valid `fault` and `atMs`, but " +
          `got ${JSON.stringify(action)}`,
      );
    }
  }
}

/**
 * Picks a short snapshot interval so that log compaction happens often. Some runs also pad their
 * snapshots, so that transferring one takes many chunks.
 */
function drawSnapshots(random: SeededRandom): Pick<Settings, "snapshots" | "maxMessageBytes"> {
  const everyEntries = 3 + Math.round(random.heavyTail(10, 200));
  const retainEntries = random.chance(0.5) ? 0 : random.integer(20);
  const chunks = Math.round(random.heavyTail(6, 40));
  const isSmall = random.chance(0.3);
  const maxMessageBytes = isSmall ? SMALL_MESSAGE_BYTES : 65_536;
  const takesSnapshots = random.chance(0.75);
  if (!takesSnapshots) return { snapshots: false, maxMessageBytes };
  const ballast = isSmall ? { ballastBytes: (chunks * SMALL_MESSAGE_BYTES) / 2 } : {};
  return { snapshots: { everyEntries, retainEntries, ...ballast }, maxMessageBytes };
}
