// Drives a single run. It starts a cluster, injects faults for a while, and then heals them.
// Afterwards it checks that the cluster serves clients again, even with a minority of nodes down,
// and that the replicas converge.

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
import { faultEffectsIn, type ReachedCounters } from "../world/reached.ts";
import { serveDuringStall } from "./during-stall.ts";
import { SimulationFailure } from "./failure.ts";
import type { Limit, RunUntil } from "./until.ts";

/** How often to poll while waiting for a condition, in milliseconds. */
const POLL_MS = 20;

/** The result of a run in which no property was violated. */
export type SimulationResult = {
  readonly seed: number;
  /** The complete settings for the run, including defaults and values chosen from the seed. */
  readonly settings: Settings;
  /** Total elapsed virtual time, in milliseconds. */
  readonly simulatedMs: number;
  /** How long it took to serve clients again after the last fault, in milliseconds. */
  readonly recoveryMs: number;
  /**
   * The time from the leader's crash to the next commit, in milliseconds. Only set if the run had a
   * `lastingDelay`.
   */
  readonly slowElectionMs: number | undefined;
  /** The number of events that were simulated. */
  readonly events: number;
  /** A hash of every event and its time. Identical runs have the same hash. */
  readonly traceHash: string;
  /** The number of committed entries, summed over every cluster that existed during the run. */
  readonly committed: number;
  readonly operations: {
    readonly invoked: number;
    /** Operations that the state machine returned a result for. */
    readonly ok: number;
    /** Operations that were rejected and are guaranteed to have had no effect. */
    readonly failed: number;
    readonly unknown: number;
  };
  /** How many times each kind of fault was injected. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** How many times the run reached each rare situation. */
  readonly reached: ReachedCounters;
  /**
   * The injected faults and their times, excluding faults that affect an individual message, flush
   * or loop iteration.
   */
  readonly script: readonly TimedAction[];
  /**
   * The client operations on the run's first cluster, excluding any that were rejected and had no
   * effect.
   */
  readonly history: readonly HistoryEvent[];
  /**
   * One history for each cluster that replaced the first. Note that a restored cluster doesn't
   * start from an empty state.
   */
  readonly laterHistories: readonly (readonly HistoryEvent[])[];
};

export type Run = {
  readonly cluster: Cluster;
  readonly nemesis: Nemesis;
  readonly clients: Clients;
  /**
   * Only set by `simulateApplication`. Runs after the last fault to finish the application's
   * outstanding calls.
   */
  readonly endApplication?: (until: RunUntil) => Promise<void>;
};

/**
 * Runs the simulation to completion. Throws a {@link SimulationFailure} if a property is violated.
 */
export async function execute(run: Run): Promise<SimulationResult> {
  try {
    return await runPhases(run);
  } finally {
    run.cluster.shutdowns.abandonAll();
  }
}

async function runPhases(run: Run): Promise<SimulationResult> {
  const { cluster, nemesis, clients } = run;
  const { world, settings } = cluster;
  for (const machine of cluster.machines) machine.start();
  clients.start();
  nemesis.start();
  await world.run(settings.durationMs);
  failOnViolation(run);
  const corruption = faultEffectsIn(world.reached);

  nemesis.heal();
  retireOutsiders(cluster);
  world.trace.note("heal", "all");

  // Check liveness: the cluster must serve clients again within `recoveryMs`, and then the replicas
  // must converge.
  const healedMs = world.nowMs;
  const until: RunUntil = (condition, limit) => runUntil(run, condition, limit);
  await run.endApplication?.(until);
  const isServing = (): boolean =>
    clients.wereServedSince(healedMs) && cluster.leader !== undefined;
  await recoverUntil(run, isServing, "the cluster didn't serve any client");
  const recoveryMs = world.nowMs - healedMs;
  if (run.endApplication === undefined) {
    await serveDuringOutage(cluster, until, () => probeClients(run));
    await serveDuringStall(cluster, until, clients);
  }
  clients.isClosing = true;
  await recoverUntil(
    run,
    () => clients.areIdle && isConverged(cluster),
    "the replicas didn't converge",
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
 * Checks that the cluster keeps serving while a minority of nodes is down. `probe` is called once
 * those nodes have crashed, and returns the condition to wait for. The check is skipped if crash
 * faults are disabled.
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
    finding: () => `some members didn't rejoin within ${limitMs} ms of the last fault`,
  });
  const victims = beginOutage(cluster);
  const ids = victims.map(({ id }) => id).join(", ");
  await until(probe(victims), {
    limitMs,
    finding: () =>
      `the cluster didn't serve requests within ${limitMs} ms during an outage of ${ids}`,
  });
  for (const victim of victims) victim.heal();
}

/**
 * Serving a client isn't enough to show progress, because reads don't commit anything. If the
 * leader has new entries, we also wait for it to commit one.
 */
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
 * Checks that a new leader commits an entry despite the `lastingDelay`, and that the replicas
 * converge once the delay ends. Returns how long the commit took, in milliseconds.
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
    finding: () =>
      `no leader committed an entry within ${limitMs} ms while \`lastingDelay\` was in effect`,
  });
  const electionMs = world.nowMs - beganMs;
  endDelay();
  await recoverUntil(run, () => isConverged(cluster), "the replicas didn't converge");
  return electionMs;
}

function recoverUntil(run: Run, condition: () => boolean, problem: string): Promise<void> {
  const limitMs = run.cluster.settings.recoveryMs;
  const finding = () => `${problem} within ${limitMs} ms of the last fault`;
  return runUntil(run, condition, { limitMs, finding });
}

export async function runUntil(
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
      // A member whose disk was replaced must also have been readmitted.
      isCurrent(leader.configuration, id, incarnation),
  );
}

/** Returns the members of the leader's configuration, excluding any that are permanently lost. */
export function membersOf({ machines, leader, initialVoters }: Cluster): readonly Machine[] {
  return machines.filter(
    ({ id, isLost }) => isMember(leader?.configuration ?? initialVoters, id) && !isLost,
  );
}

/**
 * Shuts down removed servers that could disrupt the cluster. A server that never learned of its
 * removal keeps starting elections forever, so the operator has to stop it if both pre-vote and the
 * leader lease are disabled (thesis 4.2.3). If either is enabled, we leave the server running to
 * check that it causes no disruption.
 */
function retireOutsiders({ machines, leader, lives }: Cluster): void {
  if (lives.current === undefined) return;
  if (machines.every(({ settings }) => settings?.raft.leaderLease !== false)) return;
  const present = machines.filter(({ isLost }) => !isLost);
  // The cluster still needs the members being removed, which may include the leader, until the
  // membership change commits.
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
      `nodes "${first.id}" and "${id}" applied the same log but ended up in different states`,
    );
  }
  const restored = cluster.stateMachine();
  await restored.restore(inOneChunk(first.state), { index: 0, term: 0 });
  if (isSameBytes(first.state, snapshotBytes(restored.snapshot()))) return;
  cluster.report(
    "snapshots",
    "a restored state machine produced a snapshot that differs from the one it was restored from",
  );
}

async function* inOneChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

export function failOnViolation({ cluster, nemesis, clients, endApplication }: Run): void {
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
    nodes: machines.map(({ id, running }) => running?.node?.explain() ?? `Node "${id}" is down.`),
    shrunk: undefined,
  });
}
