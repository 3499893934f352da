// The course of one run. It starts a cluster, injects faults, and ends them. Then it checks that
// the cluster serves clients again, even while a minority is down, and that replicas become equal.

import { snapshotBytes } from "@quorate/contracts/internal";
import { isSameBytes } from "../checkers/checker.ts";
import { isCurrent, isMember } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { TimedAction } from "../faults/action.ts";
import type { FaultKind } from "../faults/fault-options.ts";
import { beginLastingDelay, SLOW_ELECTION_MS } from "../faults/lasting-delay.ts";
import type { Nemesis } from "../faults/nemesis.ts";
import { beginOutage, isReadyForOutage } from "../faults/outage.ts";
import type { Settings } from "../options/options.ts";
import type { Clients } from "../workload/clients.ts";
import type { HistoryEvent } from "../workload/history.ts";
import { corruptionIn, type ReachedCounters } from "../world/reached.ts";
import { SimulationFailure } from "./failure.ts";

/** The interval at which a run checks the condition that it waits for, in ms. */
const POLL_MS = 20;

/** A run in which every property held. */
export type SimulationResult = {
  readonly seed: number;
  /** All settings of the run, including defaults and the choices of the seed. */
  readonly settings: Settings;
  /** Virtual time that passed, in ms. */
  readonly simulatedMs: number;
  /** The time from the last fault until clients were served again, in ms. */
  readonly recoveryMs: number;
  /** With `lastingDelay`, the time from the leader's crash until the next commit, in ms. */
  readonly slowElectionMs: number | undefined;
  /** Number of events in virtual time. */
  readonly events: number;
  /** A hash of all events and their times. It is equal for equal runs. */
  readonly traceHash: string;
  /** The number of committed entries, in all cluster ids together. */
  readonly committed: number;
  readonly operations: {
    readonly invoked: number;
    /** Completed by the state machine. */
    readonly ok: number;
    /** Rejected with the guarantee that they have no effect. */
    readonly failed: number;
    readonly unknown: number;
  };
  /** How often each fault was injected. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** How often rare situations occurred. */
  readonly reached: ReachedCounters;
  /** The injected faults with their times, except those of single messages, flushes and turns. */
  readonly script: readonly TimedAction[];
  /** The operations on the first cluster id, except those that were rejected without effect. */
  readonly history: readonly HistoryEvent[];
  /**
   * The history of each later cluster id. A restored cluster does not start with an empty state.
   */
  readonly laterHistories: readonly (readonly HistoryEvent[])[];
};

type Run = {
  readonly cluster: Cluster;
  readonly nemesis: Nemesis;
  readonly clients: Clients;
  /**
   * Set only for an application. It runs after the last fault, and ends the application's calls.
   */
  readonly endApplication?: (until: RunUntil) => Promise<void>;
};

type Limit = {
  readonly limitMs: number;
  /** Default: liveness. */
  readonly property?: string;
  readonly finding: () => string;
};

/** Runs until the condition holds. Fails with `finding` if that takes longer than `limitMs`. */
export type RunUntil = (condition: () => boolean, limit: Limit) => Promise<void>;

/** Runs to the end. Throws a {@link SimulationFailure} if a property does not hold. */
export async function execute(run: Run): Promise<SimulationResult> {
  const { cluster, nemesis, clients } = run;
  const { world, settings } = cluster;
  for (const machine of cluster.machines) machine.start();
  clients.start();
  nemesis.start();
  await world.run(settings.durationMs);
  failOnViolation(run);
  const corruption = corruptionIn(world.reached);

  nemesis.heal();
  retireOutsiders(cluster);
  world.trace.note("heal", "all");

  // Liveness: within `recoveryMs`, clients are served again. Then the replicas become equal.
  const healedMs = world.nowMs;
  const until: RunUntil = (condition, limit) => runUntil(run, condition, limit);
  await run.endApplication?.(until);
  const isServing = (): boolean =>
    clients.wereServedSince(healedMs) && cluster.leader !== undefined;
  await recoverUntil(run, isServing, "no client was served");
  const recoveryMs = world.nowMs - healedMs;
  if (run.endApplication === undefined) {
    await serveDuringOutage(cluster, until, () => probeClients(run));
  }
  clients.isClosing = true;
  await recoverUntil(
    run,
    () => clients.areIdle && isConverged(cluster),
    "the replicas did not become equal",
  );
  const slowElectionMs = await electUnderLastingDelay(run);
  await compareReplicas(cluster);
  failOnViolation(run);

  const [history = [], ...laterHistories] = clients.histories;
  return {
    seed: settings.seed,
    settings,
    simulatedMs: world.nowMs,
    recoveryMs,
    slowElectionMs,
    events: world.events,
    traceHash: world.trace.hash(),
    committed: cluster.inspector.committedEntries,
    operations: clients.counts,
    faults: world.injected,
    reached: { ...world.reached, ...corruption },
    script: nemesis.script,
    history,
    laterHistories,
  };
}

/**
 * Checks that the cluster serves while a minority is down, unless the run has no crashes. `probe`
 * is called when that minority has crashed, and returns the condition to wait for.
 */
export async function serveDuringOutage(
  cluster: Cluster,
  until: RunUntil,
  probe: (victims: readonly Machine[]) => () => boolean,
): Promise<void> {
  const { faults, recoveryMs: limitMs } = cluster.settings;
  if (faults.crash + faults.crashMidTurn === 0) return;
  await until(() => isReadyForOutage(cluster), {
    limitMs,
    finding: () => `the members did not rejoin within ${limitMs} ms after the last fault`,
  });
  const victims = beginOutage(cluster);
  const ids = victims.map(({ id }) => id).join(", ");
  await until(probe(victims), {
    limitMs,
    finding: () => `the cluster did not serve within ${limitMs} ms during an outage of ${ids}`,
  });
  for (const victim of victims) victim.heal();
}

/** A read needs no commit, so the leader must also commit an entry if it has any to commit. */
function probeClients({ cluster, clients }: Run): () => boolean {
  const beganMs = cluster.world.nowMs;
  const knownIndex = Math.max(...membersOf(cluster).map(({ status }) => status?.lastIndex ?? 0));
  return () => {
    const leader = cluster.leader?.status;
    if (leader === undefined || !clients.wereServedSince(beganMs)) return false;
    return leader.commitIndex >= Math.min(knownIndex + 1, leader.lastIndex);
  };
}

/**
 * Checks that a new leader commits while the delay lasts, and that the replicas converge
 * afterwards. Returns the time until that commit, in ms.
 */
async function electUnderLastingDelay(run: Run): Promise<number | undefined> {
  const { cluster } = run;
  const { world, settings, inspector } = cluster;
  if (settings.lastingDelay === false) return undefined;
  const beganMs = world.nowMs;
  const { committedEntries } = inspector;
  const endDelay = beginLastingDelay(cluster, settings.lastingDelay);
  const limitMs = SLOW_ELECTION_MS * (settings.stretch ?? 1);
  await runUntil(run, () => inspector.committedEntries > committedEntries, {
    limitMs,
    finding: () => `no leader committed within ${limitMs} ms under a lasting delay`,
  });
  const electionMs = world.nowMs - beganMs;
  endDelay();
  await recoverUntil(run, () => isConverged(cluster), "the replicas did not become equal");
  return electionMs;
}

function recoverUntil(run: Run, condition: () => boolean, problem: string): Promise<void> {
  const limitMs = run.cluster.settings.recoveryMs;
  const finding = () => `${problem} within ${limitMs} ms after the last fault`;
  return runUntil(run, condition, { limitMs, finding });
}

async function runUntil(
  run: Run,
  condition: () => boolean,
  { limitMs, property = "liveness", finding }: Limit,
): Promise<void> {
  const { world, machines, report } = run.cluster;
  const endMs = world.nowMs + limitMs;
  while (world.nowMs < endMs) {
    if (condition()) return;
    await world.run(world.nowMs + POLL_MS);
    failOnViolation(run);
    for (const machine of machines) machine.inspect();
    run.nemesis.operator.applyRemedies();
    retireOutsiders(run.cluster);
  }
  if (!condition()) report(property, finding());
  failOnViolation(run);
}

function isConverged(cluster: Cluster): boolean {
  const leader = cluster.leader?.status;
  if (leader === undefined || leader.commitIndex !== leader.lastIndex) return false;
  return membersOf(cluster).every(
    ({ id, incarnation, status }) =>
      status?.lastApplied === leader.lastIndex &&
      status.lastIndex === leader.lastIndex &&
      // A member with a new disk must be readmitted.
      isCurrent(leader.configuration, id, incarnation),
  );
}

/** Returns the members of the leader's configuration that are not lost. */
export function membersOf({ machines, leader, initialVoters }: Cluster): readonly Machine[] {
  return machines.filter(
    ({ id, isLost }) => isMember(leader?.configuration ?? initialVoters, id) && !isLost,
  );
}

/**
 * Shuts down the removed servers that could disrupt the cluster. A server that has missed its
 * removal starts elections for ever. Without pre-vote and the leader lease, the operator must stop
 * it (thesis 4.2.3). With either protection it keeps running, and must not disrupt the cluster.
 */
function retireOutsiders({ machines, leader, lives }: Cluster): void {
  if (lives.current === undefined) return;
  if (machines.every(({ settings }) => settings?.raft.leaderLease !== false)) return;
  const present = machines.filter(({ isLost }) => !isLost);
  // Until a change is committed, removed members are still needed, possibly the leader itself.
  const isSettled =
    leader?.status !== undefined && leader.status.configurationIndex <= leader.status.commitIndex;
  const sources = isSettled ? [leader] : [lives.current, ...lives.holders];
  const configurations = sources.map(({ configuration }) => configuration);
  for (const machine of present) {
    if (configurations.some((configuration) => isMember(configuration, machine.id))) continue;
    if (machine.settings?.raft.preVote !== false) continue;
    machine.isRetired = true;
    machine.crash();
  }
}

async function compareReplicas(cluster: Cluster): Promise<void> {
  const [first, ...others] = membersOf(cluster).map(({ id, stateMachine }) => ({
    id,
    state: stateMachine?.state(),
  }));
  if (first?.state === undefined) return;
  for (const { id, state } of others) {
    if (state === undefined || isSameBytes(first.state, state)) continue;
    cluster.report(
      "equal replicas",
      `${first.id} and ${id} applied the same log and have different states`,
    );
  }
  const restored = cluster.stateMachine();
  await restored.restore(inOneChunk(first.state), { index: 0, term: 0 });
  if (isSameBytes(first.state, snapshotBytes(restored.snapshot()))) return;
  cluster.report("snapshots", "a restored state machine writes a different snapshot than it read");
}

async function* inOneChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

function failOnViolation({ cluster, nemesis, clients, endApplication }: Run): void {
  const { violation, world, settings, rollout, machines } = cluster;
  if (violation === undefined) return;
  throw new SimulationFailure({
    ...violation,
    atMs: world.nowMs,
    settings,
    script: nemesis.script,
    builds: rollout.names,
    isApplication: endApplication !== undefined,
    trace: world.trace.describeLatest(),
    history: clients.histories.at(-1) ?? [],
    nodes: machines.map(({ id, running }) => running?.node?.explain() ?? `${id} is down.`),
    shrunk: undefined,
  });
}
