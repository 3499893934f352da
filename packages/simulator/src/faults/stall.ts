// Stalls state machines or disks while the clients keep working. A stalled node still answers
// heartbeats, so unlike a crash, this doesn't cause an election by itself.

import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { Stall } from "../options/stall.ts";
import type { RunUntil } from "../run/until.ts";
import type { Clients } from "../workload/clients.ts";
import { isReadyForOutage } from "./outage.ts";

/** A node has to report a wait of this many milliseconds. */
const STALL_MS = 5000;
/**
 * How long to let the cluster run before we check it. This is long enough for several leadership
 * transfers.
 */
const WATCH_MS = 15_000;
/** How much longer the cluster then has to make progress. */
const PROGRESS_MS = 60_000;
const RENEW_MS = 500;

/**
 * Injects the run's stall, if it has one, and checks how the cluster responds. Stalled nodes must
 * report the problem, and writes must resume as long as a majority is healthy. If every node is
 * equally slow, leadership must not keep moving between them.
 */
export async function serveDuringStall(
  cluster: Cluster,
  until: RunUntil,
  clients?: Clients,
): Promise<void> {
  const { world, settings } = cluster;
  const { stall, recoveryMs } = settings;
  if (stall === false) return;
  await until(() => isReadyForOutage(cluster), {
    limitMs: recoveryMs,
    finding: () => `some members didn't rejoin within ${recoveryMs} ms of the last fault`,
  });
  const victims = chooseVictims(cluster, stall);
  const endings = victims.map((victim) => beginStall(cluster, victim, stall));
  world.reached[stall.of === "apply" ? "stalledApplies" : "stalledDisks"] += 1;
  world.trace.note("fault", "stall", stall.delayMs, stall);

  // The terms of all the leaders we've seen, plus `undefined` if there was ever no leader.
  const terms = new Set<number | undefined>();
  const watch = (forMs: number): Promise<void> => {
    const endMs = world.nowMs + forMs;
    const hasEnded = (): boolean => {
      terms.add(cluster.leader?.status?.term);
      return world.nowMs >= endMs;
    };
    return until(hasEnded, { limitMs: Infinity, finding: () => "" });
  };
  await watch(WATCH_MS - 2 * STALL_MS);
  const waiting = stall.delayMs === undefined ? victims.filter((each) => isHung(each, stall)) : [];
  await watch(2 * STALL_MS);
  for (const { id, status } of waiting) {
    if (status?.stall !== undefined) continue;
    cluster.report("reported stalls", `node "${id}" is hung, but doesn't report a stall`);
  }
  // Allow one extra transfer if the voters have priorities, because leadership may legitimately
  // move to a preferred voter.
  const hasPriorities = victims[0]?.configuration.records?.some(({ priority = 0 }) => priority > 0);
  if (stall.members === "all" && terms.size > (hasPriorities === true ? 3 : 1)) {
    const finding = `leadership moved although every node's ${stall.of} was equally slow`;
    cluster.report("stable leadership", finding);
  }
  await awaitProgress(cluster, until, { stall, victims, clients });

  for (const end of endings) end();
  // Let the calls that are already under way finish.
  await watch(stall.delayMs ?? RENEW_MS);
}

function chooseVictims({ leader, machines }: Cluster, { members }: Stall): readonly Machine[] {
  if (members === "all" || leader === undefined) return machines;
  const { configuration } = leader;
  const followers = machines.filter(
    (machine) => machine !== leader && configuration.voters.includes(machine.id),
  );
  if (members === "follower") return followers.slice(0, 1);
  const spare = members === "minority" ? Math.floor(followers.length / 2) - 1 : 0;
  return [leader, ...followers.slice(0, Math.max(0, spare))];
}

/** Returns a function that ends the stall. */
function beginStall({ world }: Cluster, machine: Machine, { of, delayMs }: Stall): () => void {
  const { disk } = machine;
  let isOver = false;
  const hangDisk = (): void => {
    if (isOver) return;
    disk.stall(2 * RENEW_MS);
    world.after(RENEW_MS, hangDisk);
  };
  const wait = (resume: () => void): void => {
    if (delayMs !== undefined) world.after(delayMs, resume);
    else world.after(RENEW_MS, () => (isOver ? resume() : wait(resume)));
  };
  if (of === "apply") machine.holdApply = wait;
  else if (delayMs === undefined) hangDisk();
  else disk.flushDelayMs = delayMs;
  return () => {
    isOver = true;
    machine.holdApply = undefined;
    disk.flushDelayMs = 0;
  };
}

function isHung({ status, running }: Machine, { of }: Stall): boolean {
  if (status === undefined || running === undefined) return false;
  if (of === "apply") return running.stateMachine.running === "apply";
  return status.durableIndex < status.lastIndex;
}

type Situation = {
  readonly stall: Stall;
  readonly victims: readonly Machine[];
  readonly clients: Clients | undefined;
};

/**
 * Waits until a leader has applied every entry that's currently in the log. If a majority of the
 * voters are healthy and the stall is severe enough to cause a leader change, it also waits for new
 * writes to succeed. Returns immediately if the stall is a complete hang that leaves no healthy
 * majority, because the cluster can't make progress.
 */
async function awaitProgress(cluster: Cluster, until: RunUntil, situation: Situation) {
  const { stall, victims, clients } = situation;
  const { world, machines, leader } = cluster;
  const isHealthy = (voter: string): boolean =>
    machines.some((each) => each.id === voter && each.running && !victims.includes(each));
  const { configuration } = leader ?? victims[0] ?? {};
  const hasMajority = configuration !== undefined && isQuorum(configuration, isHealthy);
  if (!hasMajority && stall.delayMs === undefined) return;

  const beganMs = world.nowMs;
  const lastIndex = leader?.status?.lastIndex ?? 0;
  const needsWrites = hasMajority && (stall.delayMs ?? Infinity) > STALL_MS;
  const hasResumed = (): boolean => {
    const status = cluster.leader?.status;
    if (status === undefined) return false;
    if (status.lastApplied < Math.min(lastIndex, status.lastIndex)) return false;
    return !needsWrites || clients === undefined || clients.wereWritesServedSince(beganMs);
  };
  const ids = victims.map(({ id }) => id).join(", ");
  await until(hasResumed, {
    limitMs: PROGRESS_MS,
    finding: () => `writes didn't resume while the ${stall.of} of ${ids} was stalled`,
  });
}
