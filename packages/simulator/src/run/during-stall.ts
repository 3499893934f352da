// Injects the run's stall while the clients keep working, and checks what Quorate promises when
// nodes are only half broken:
//
// 1. If a majority is healthy, calls through those nodes are soon back to normal.
// 2. A node that can't serve writes doesn't say that it's ready.
// 3. Leadership doesn't keep moving, even if every node has the same fault.

import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import { isReadyForOutage } from "../faults/outage.ts";
import { StalledHost } from "../faults/stall.ts";
import type { Stall } from "../options/stall.ts";
import { CallLog, type LoggedCall } from "../workload/call-log.ts";
import type { Clients } from "../workload/clients.ts";
import type { RunUntil } from "./until.ts";

/** How long a leader gets to measure its round trips before the stall begins. */
const SETTLE_MS = 500;
const DEADLINE_MS = 15_000;
/** How long to keep checking calls after the deadline. This spans two intermittent stalls. */
const WATCH_MS = 12_000;
/** The most that a call may take after the deadline. It normally takes about 10 ms. */
const NORMAL_MS = 100;
/** How long the last calls have to finish. */
const FINISH_MS = 1000;
/** How long calls may be interrupted if a preferred node is given another chance and fails. */
const FAILOVER_MS = 1000;
/** Fewer writes than this could all fail by chance, on a node that can still serve small ones. */
const MIN_WRITES = 15;
/** A node has to report a wait of this many milliseconds. */
const STALL_MS = 5000;
/** How long a slow cluster may go without applying any of the entries in its log. */
const PROGRESS_MS = 60_000;

type Situation = {
  readonly cluster: Cluster;
  readonly until: RunUntil;
  readonly stall: Stall;
  readonly victims: readonly Machine[];
  /** The running voters that aren't stalled. Empty unless they form a majority. */
  readonly healthy: readonly Machine[];
};

/** Does nothing if the run doesn't have a stall. Calls are only checked if there are `clients`. */
export async function serveDuringStall(
  cluster: Cluster,
  until: RunUntil,
  clients?: Clients,
): Promise<void> {
  const { world, settings } = cluster;
  const { stall } = settings;
  if (stall === false) return;
  const situation = await prepare(cluster, until, stall);
  const hosts = situation.victims.map((victim) => new StalledHost(cluster, victim, stall));
  world.reached[counterOf(stall)] += 1;
  world.trace.note("fault", "stall", stall.delayMs, stall);

  // If several nodes are stalled, each of them may be elected in turn.
  const attempts = stall.members === "minority" ? hosts.length : 1;
  const deadlineMs = attempts * (stall.deadlineMs ?? DEADLINE_MS);
  const endMs = world.nowMs + deadlineMs + WATCH_MS;
  const { leaderships } = world.reached;
  const log = new CallLog(cluster);
  if (clients !== undefined) clients.log = log;
  await checkReports(situation);
  await waitUntil(situation, endMs);
  log.close();
  await waitUntil(situation, world.nowMs + FINISH_MS);
  await awaitProgress(situation);

  const lateCalls = log.calls.filter(({ atMs }) => atMs >= deadlineMs);
  // How often a node gets another chance, and what that costs, depends on the election timeouts.
  if (!(getsAnotherChance(stall) && settings.mixedSettings)) {
    checkElections(situation, world.reached.leaderships - leaderships);
    if (isPromised(situation)) checkLatency(situation, lateCalls);
  }
  if (isPromised(situation)) checkReadiness(situation, lateCalls);

  for (const host of hosts) host.end();
  if (log.calls.some(({ isWrite }) => isWrite)) checkEffect(situation, hosts);
  // Let the calls that are already under way finish.
  await waitUntil(situation, world.nowMs + (stall.delayMs ?? FINISH_MS));
}

/** Waits for the cluster to recover from the other faults, and chooses the nodes to stall. */
async function prepare(cluster: Cluster, until: RunUntil, stall: Stall): Promise<Situation> {
  const limitMs = cluster.settings.recoveryMs;
  await until(() => isReadyForOutage(cluster), {
    limitMs,
    finding: () => `some members didn't rejoin within ${limitMs} ms of the last fault`,
  });
  if (stall.prefersLeader === true) {
    await until(() => preferLeader(cluster) && isReadyForOutage(cluster), {
      limitMs,
      finding: () => `the leader's priority couldn't be raised within ${limitMs} ms`,
    });
  }
  // A link that's slow from the moment a leader is elected just looks like a long distance.
  await until(hasSettled(cluster), {
    limitMs,
    finding: () => `leadership didn't settle within ${limitMs} ms`,
  });
  const victims = chooseVictims(cluster, stall);
  return { cluster, until, stall, victims, healthy: healthyMajority(cluster, victims) };
}

/** Returns a condition that's true once the same leader has been in office for a while. */
function hasSettled(cluster: Cluster): () => boolean {
  let since = { term: cluster.leader?.status?.term, ms: cluster.world.nowMs };
  return () => {
    const { leader, world } = cluster;
    const term = leader?.status?.term;
    if (term !== since.term) since = { term, ms: world.nowMs };
    return world.nowMs - since.ms >= SETTLE_MS && isReadyForOutage(cluster);
  };
}

/** Returns true if the leader has a priority. Otherwise, asks for one. */
function preferLeader({ leader, world }: Cluster): boolean {
  if (leader === undefined) return false;
  if (leader.configuration.records?.some(({ priority = 0 }) => priority > 0)) return true;
  const change = { type: "prioritize", id: leader.id, priority: 10 } as const;
  leader.running?.node?.changeMembership([change]).catch(() => undefined);
  world.promisesSettled();
  return false;
}

function chooseVictims({ leader, machines }: Cluster, { members }: Stall): readonly Machine[] {
  if (members === "all" || leader === undefined) return machines;
  const { configuration } = leader;
  const followers = machines.filter(
    (machine) => machine !== leader && machine.running && configuration.voters.includes(machine.id),
  );
  if (members === "follower") return followers.slice(0, 1);
  const spare = members === "minority" ? Math.floor(followers.length / 2) - 1 : 0;
  return [leader, ...followers.slice(0, Math.max(0, spare))];
}

function healthyMajority({ leader, machines }: Cluster, victims: readonly Machine[]): Machine[] {
  if (leader === undefined) return [];
  const { configuration } = leader;
  const healthy = machines.filter(
    (each) => each.running && configuration.voters.includes(each.id) && !victims.includes(each),
  );
  return isQuorum(configuration, (voter) => healthy.some(({ id }) => id === voter)) ? healthy : [];
}

function isOfNetwork({ of }: Stall): boolean {
  return of !== "apply" && of !== "disk" && of !== "diskSpace";
}

function counterOf(stall: Stall) {
  if (isOfNetwork(stall)) return "stalledLinks";
  return stall.of === "apply" ? "stalledApplies" : "stalledDisks";
}

/** Checks that a node reports it when its state machine or disk hangs. */
async function checkReports(situation: Situation): Promise<void> {
  const { cluster, stall, victims } = situation;
  if (stall.delayMs !== undefined || stall.isIntermittent === true) return;
  await waitUntil(situation, cluster.world.nowMs + STALL_MS);
  const hung = victims.filter((victim) => isHung(victim, stall));
  await waitUntil(situation, cluster.world.nowMs + 2 * STALL_MS);
  for (const { id, status } of hung) {
    if (status?.stall !== undefined) continue;
    cluster.report("reported stalls", `node "${id}" is hung, but doesn't report a stall`);
  }
}

function isHung({ status, running }: Machine, { of }: Stall): boolean {
  if (status === undefined || running === undefined) return false;
  if (of === "apply") return running.stateMachine.running === "apply";
  return of === "disk" && status.durableIndex < status.lastIndex;
}

function checkElections(situation: Situation, elections: number): void {
  const { cluster } = situation;
  const allowed = allowedElections(situation);
  const hasLeaderLeft = allowed === 0 && cluster.leader === undefined;
  if (elections <= allowed && !hasLeaderLeft) return;
  const change = hasLeaderLeft ? "the leader stepped down" : `${elections} elections were won`;
  cluster.report("stable leadership", `${change} while ${describe(situation)}`);
}

function allowedElections({ stall, victims, healthy }: Situation): number {
  const { of, members, isIntermittent } = stall;
  const hasMajority = healthy.length > 0;
  if (members === "follower" && hasMajority) return 0;
  // Each time that heartbeats stop reaching a majority, there's an ordinary failover.
  if (of === "controlLane" && isIntermittent === true && !hasMajority) return Infinity;
  // It may take more than one election to find a healthy node.
  if (members !== "all") return victims.length * (getsAnotherChance(stall) ? 3 : 1) + 2;
  if (of === "apply" || of === "disk") return 0;
  // The leader may not have heard yet that the other disks are full too.
  if (of === "diskSpace" && isIntermittent !== true) return 1;
  // Each node may have to lead once before the others know that it's no better.
  return victims.length;
}

/**
 * A leader whose heartbeats stop is deposed rather than resigning. If it's preferred, it gets
 * leadership back after about 30 seconds, provided that it looks healthy at that moment.
 */
function getsAnotherChance({ of, isIntermittent, prefersLeader }: Stall): boolean {
  return of === "controlLane" && isIntermittent === true && prefersLeader === true;
}

/** Turning off CheckQuorum tells a leader to stay even if it can't reach a majority. */
function isPromised({ stall, victims, healthy }: Situation): boolean {
  const mayStay = victims.some(({ settings }) => settings?.raft.checkQuorum === false);
  return healthy.length > 0 && !(mayStay && isOfNetwork(stall));
}

/** Direct calls count even on a stalled leader, because forwarded writes hide a stuck `apply`. */
function checkLatency(situation: Situation, calls: readonly LoggedCall[]): void {
  const { cluster, healthy } = situation;
  const promised = calls.filter(({ node, kind }) => kind === "direct" || healthy.includes(node));
  const slow = promised.filter(({ latencyMs }) => latencyMs > NORMAL_MS);
  const [first, last] = [slow.at(0), slow.at(-1)];
  if (first === undefined || last === undefined) return;
  if (getsAnotherChance(situation.stall) && last.atMs - first.atMs < FAILOVER_MS) return;
  const { kind, node, atMs, latencyMs } = last;
  const outcome = latencyMs === Infinity ? "failed" : `took ${Math.round(latencyMs)} ms`;
  cluster.report(
    "timely recovery",
    `a ${kind} call on node "${node.id}" ${outcome}, ${Math.round(atMs)} ms after ` +
      describe(situation),
  );
}

function checkReadiness(situation: Situation, calls: readonly LoggedCall[]): void {
  const { cluster } = situation;
  const hasSucceeded = ({ latencyMs }: LoggedCall): boolean => latencyMs < Infinity;
  for (const machine of cluster.machines) {
    const own = calls.filter(({ node }) => node === machine);
    const writes = own.filter(({ isWrite }) => isWrite);
    const checks = own.filter(({ kind }) => kind === "ready");
    const passed = checks.filter(hasSucceeded).length;
    const isFailing = writes.length >= MIN_WRITES && !writes.some(hasSucceeded);
    if (!isFailing || passed <= checks.length / 3) continue;
    cluster.report(
      "truthful readiness",
      `node "${machine.id}" passed ${passed} of ${checks.length} readiness checks, although ` +
        `all ${writes.length} of its writes failed while ${describe(situation)}`,
    );
  }
}

/** A stall that had no effect would pass every other check without testing anything. */
function checkEffect(situation: Situation, hosts: readonly StalledHost[]): void {
  const { cluster, stall } = situation;
  const hasPeers = cluster.leader?.configuration.voters.length !== 1;
  const hasTarget = hosts.length > 0 && (hasPeers || !isOfNetwork(stall));
  if (!hasTarget || hosts.some(({ hadEffect }) => hadEffect)) return;
  const advice = "the workload may need larger commands";
  cluster.report("effective stalls", `${describe(situation)}, but that had no effect; ${advice}`);
}

/**
 * Waits for a leader to apply the current log. Without a healthy majority, that's only expected of
 * slow disks and state machines.
 */
async function awaitProgress(situation: Situation): Promise<void> {
  const { cluster, until, stall } = situation;
  const isOnlySlow = stall.delayMs !== undefined && !isOfNetwork(stall);
  if (!isPromised(situation) && !isOnlySlow) return;
  const lastIndex = cluster.leader?.status?.lastIndex ?? 0;
  const applied = (): number => cluster.leader?.status?.lastApplied ?? -1;
  // Small replication windows can make a backlog take minutes, so the limit applies to each step.
  while (applied() < Math.min(lastIndex, cluster.leader?.status?.lastIndex ?? lastIndex)) {
    const before = applied();
    await until(() => applied() > before, {
      limitMs: PROGRESS_MS,
      finding: () => `writes didn't resume while ${describe(situation)}`,
    });
  }
}

function waitUntil({ cluster, until }: Situation, endMs: number): Promise<void> {
  return until(() => cluster.world.nowMs >= endMs, { limitMs: Infinity, finding: () => "" });
}

function describe({ stall, victims }: Situation): string {
  return `"${stall.of}" was stalled on ${victims.map(({ id }) => id).join(", ")}`;
}
