// Chooses the targets, timing and size of each random fault. Note that reordering the random draws
// changes the run that every seed produces.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { MembershipChange } from "@quorate/core";
import { isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";
import type { Action, LinkName } from "./action.ts";
import { isIntact, mayLose } from "./budget.ts";

/**
 * Generates a random action, or returns undefined if the action wouldn't currently have any effect.
 */
type Draw = (cluster: Cluster, random: SeededRandom) => Action | undefined;

/** A predicate that selects one-way links between nodes. */
type LinkFilter = (from: NodeId, to: NodeId) => boolean;

/** The maximum number of membership changes in a single request. */
const MAX_CHANGES = 3;

const votes = ["preVoteRequest", "preVoteResponse", "voteRequest", "voteResponse"] as const;
/** Messages that can change the receiver's role or term if they arrive late. */
const heldMessages = [...votes, "heartbeatResponse", "appendResponse", "timeoutNow"] as const;

/**
 * Generators for the faults that happen as discrete events. The simulated adapters inject the
 * remaining faults themselves.
 */
export const draws: Readonly<Record<Action["fault"], Draw>> = {
  partition: cut("partition", split),
  isolate: cut("isolate", (cluster, random) => {
    const { id } = victim(cluster, random);
    return (from, to) => from === id || to === id;
  }),
  // Cuts either a node's outgoing links, its incoming links, or a random set of links.
  oneWay: cut("oneWay", (cluster, random) => {
    const { id } = victim(cluster, random);
    const shape = random.integer(3);
    if (shape === 0) return (from) => from === id;
    if (shape === 1) return (_from, to) => to === id;
    return () => random.chance(0.3);
  }),
  bridge: cut("bridge", (cluster, random) => {
    const middle = random.pick(cluster.machines).id;
    const isApart = split(cluster, random);
    return (from, to) => from !== middle && to !== middle && isApart(from, to);
  }),
  flap: (cluster, random) => {
    const pair = [random.pick(cluster.machines).id, random.pick(cluster.machines).id];
    const links = linksOf(cluster, (from, to) => pair.includes(from) && pair.includes(to));
    const periodsMs = Array.from({ length: 2 * random.integer(10) + 4 }, () =>
      random.between(80, 300),
    );
    return links.length === 0 ? undefined : { fault: "flap", links, periodsMs };
  },
  // Slows down all of a node's links, in one or both directions.
  slowLink: (cluster, random) => {
    const { id } = victim(cluster, random);
    const shape = random.integer(3);
    const links = linksOf(
      cluster,
      (from, to) => (shape !== 0 && from === id) || (shape !== 1 && to === id),
    );
    const times = { messageMs: random.heavyTail(30, 500), forMs: random.heavyTail(1_000, 8_000) };
    return links.length === 0 ? undefined : { fault: "slowLink", links, ...times };
  },
  crash: onRunning(({ id }, random) => ({ fault: "crash", node: id, downMs: downMs(random) })),
  crashMidTurn: (cluster, random) => {
    if (!random.chance(0.5)) {
      return { fault: "crashMidTurn", node: "next leader", effects: random.integer(12) };
    }
    const { id, running } = victim(cluster, random);
    return running && { fault: "crashMidTurn", node: id, effects: random.integer(6) };
  },
  crashAll: (cluster, random) => ({ fault: "crashAll", downMs: downMsOfAll(cluster, random) }),
  pause: onRunning(({ id }, random) => ({
    fault: "pause",
    node: id,
    forMs: random.heavyTail(600, 5_000),
  })),
  transfer: (cluster, random) => {
    const leader = activeLeader(cluster);
    if (leader === undefined) return undefined;
    const action = { fault: "transfer", node: leader.id } as const;
    return random.chance(0.5) ? { ...action, to: random.pick(cluster.machines).id } : action;
  },
  membership: drawMembership,
  wrongCluster: onRunning(({ id }) => ({ fault: "wrongCluster", node: id })),
  diskStall: onRunning(({ id }, random) => ({
    fault: "diskStall",
    node: id,
    forMs: random.between(50, 5_000),
  })),
  diskError: onRunning(({ id }) => ({ fault: "diskError", node: id })),
  diskFull: onRunning(({ id }) => ({ fault: "diskFull", node: id })),
  wipe: onRunning(({ id }, random, cluster) =>
    mayLose(cluster, id) ? { fault: "wipe", node: id, downMs: downMs(random) } : undefined,
  ),
  bitRot: onRunning(({ id, durable: { base, lastIndex, snapshot } }, random, cluster) => {
    const inSnapshot = snapshot !== undefined && random.chance(0.3);
    const index = base.index + 1 + random.integer(lastIndex - base.index);
    if (!mayLose(cluster, id) || (!inSnapshot && lastIndex === base.index)) return undefined;
    return inSnapshot ? { fault: "bitRot", node: id } : { fault: "bitRot", node: id, index };
  }),
  misdirectedWrite: onRunning(({ id, durable: { base, lastIndex } }, random, cluster) => {
    const draw = (): number => base.index + 1 + random.integer(lastIndex - base.index);
    const index = draw();
    const over = draw();
    return mayLose(cluster, id) && index !== over
      ? { fault: "misdirectedWrite", node: id, index, over }
      : undefined;
  }),
  lostSnapshot: onRunning(({ id, durable }, _random, cluster) => {
    const isNeeded = durable.snapshot !== undefined && durable.base.index > 0;
    return isNeeded && mayLose(cluster, id) ? { fault: "lostSnapshot", node: id } : undefined;
  }),
  applyError: onRunning(({ id }) => ({ fault: "applyError", node: id })),
  upgrade: onRunning(({ id }, random, { rollout }) => {
    const build = rollout.draw(id, random);
    return build === undefined
      ? undefined
      : { fault: "upgrade", node: id, build, downMs: downMs(random) };
  }),
  suspend: onRunning(({ id }, random) => ({
    fault: "suspend",
    node: id,
    forMs: random.heavyTail(600, 5_000),
  })),
  hold: ({ machines }, random) => ({
    fault: "hold",
    node: random.pick(machines).id,
    message: random.pick(heldMessages),
    until: random.pick(["role", "term", "leaderId"]),
    forMs: random.between(100, 2_000),
  }),
  oldCopy: onRunning(({ id, disk }, random) => {
    const generations = 1 + random.integer(disk.copies.length);
    return { fault: "oldCopy", node: id, generations, downMs: downMs(random) };
  }),
  foreignStore: onRunning(({ id }, random) => ({
    fault: "foreignStore",
    node: id,
    of: random.pick(["namesake", "earlierLife"]),
  })),
  clonedStore: onRunning(({ id }, random, { machines }) => ({
    fault: "clonedStore",
    node: id,
    of: random.pick(machines).id,
  })),
  revert: onRunning(({ id }, random) => ({
    fault: "revert",
    node: id,
    forMs: random.between(100, 3_000),
  })),
  wipeInitialVoters: onRunning(({ id }, random) => ({
    fault: "wipeInitialVoters",
    node: id,
    forMs: random.between(500, 4_000),
    remedy: random.pick(["recover", "form"]),
  })),
  recover: onRunning(({ id }, random) => ({
    fault: "recover",
    node: id,
    from: random.pick(["log", "snapshot"]),
  })),
  bucketOutage: (cluster, random) => {
    const machines = random.chance(0.5) ? cluster.machines : [victim(cluster, random)];
    const nodes = machines.map(({ id }) => id);
    return { fault: "bucketOutage", nodes, forMs: random.heavyTail(1_000, 8_000) };
  },
  bucketEmptied: () => ({ fault: "bucketEmptied" }),
  shutdown: onRunning(({ id }, random) => {
    // A handover only takes a few milliseconds, so ordinary timeouts and random crashes would
    // rarely interrupt one.
    const timeoutMs = random.chance(0.2) ? random.integer(20) : random.heavyTail(1_000, 10_000);
    const action = { fault: "shutdown", node: id, timeoutMs, downMs: downMs(random) } as const;
    return random.chance(0.2) ? { ...action, effects: random.integer(16) } : action;
  }),
};

/**
 * Chooses the target of a fault. Half the time this is a leader, and otherwise it's a random host.
 */
function victim({ machines }: Cluster, random: SeededRandom): Machine {
  const leaders = machines.filter(({ isLeader }) => isLeader);
  return random.pick(leaders.length > 0 && random.chance(0.5) ? leaders : machines);
}

/** Returns a generator that chooses a victim and only calls `draw` if that victim is running. */
function onRunning(
  draw: (machine: Machine, random: SeededRandom, cluster: Cluster) => Action | undefined,
): Draw {
  return (cluster, random) => {
    const machine = victim(cluster, random);
    return machine.running && draw(machine, random, cluster);
  };
}

function activeLeader({ machines, lives }: Cluster): Machine | undefined {
  const leaders = machines.filter((machine) => machine.isLeader && !lives.isForeign(machine));
  return leaders.find(({ running }) => !running?.process.isPaused);
}

function downMs(random: SeededRandom): number {
  return random.heavyTail(200, 4_000);
}

function downMsOfAll(
  { machines }: Cluster,
  random: SeededRandom,
): Readonly<Record<NodeId, number>> {
  return Object.fromEntries(
    machines.filter(({ running }) => running).map(({ id }) => [id, downMs(random)]),
  );
}

/** Returns a generator that chooses which links to cut and for how long. */
function cut(
  fault: "partition" | "isolate" | "oneWay" | "bridge",
  drawFilter: (cluster: Cluster, random: SeededRandom) => LinkFilter,
): Draw {
  return (cluster, random) => {
    const links = linksOf(cluster, drawFilter(cluster, random));
    const forMs = random.heavyTail(600, 8_000);
    return links.length === 0 ? undefined : { fault, links, forMs };
  };
}

/** Splits the nodes into two random groups and selects the links between them. */
function split({ machines }: Cluster, random: SeededRandom): LinkFilter {
  const group = new Set(machines.filter(() => random.chance(0.5)).map(({ id }) => id));
  return (from, to) => group.has(from) !== group.has(to);
}

function linksOf({ machines }: Cluster, isIn: LinkFilter): readonly LinkName[] {
  const ids = machines.map(({ id }) => id);
  return ids.flatMap((from) =>
    ids.filter((to) => from !== to && isIn(from, to)).map((to) => `${from}>${to}` as const),
  );
}

/**
 * Generates one or more membership changes, making sure that a quorum of the resulting voters still
 * have intact disks.
 */
function drawMembership(cluster: Cluster, random: SeededRandom): Action | undefined {
  const leader = activeLeader(cluster)?.status;
  if (leader === undefined) return undefined;
  let after: Configuration = {
    voters: leader.configuration.voters,
    learners: leader.configuration.learners,
  };
  const changes: MembershipChange[] = [];
  const wished = random.chance(0.5) ? 1 : 1 + random.integer(MAX_CHANGES);
  for (let tries = 0; changes.length < wished && tries < 3 * MAX_CHANGES; tries++) {
    const { type, among } = drawKindOfChange(cluster, after, random);
    if (among.length === 0) continue;
    const id = random.pick(among);
    const voters = after.voters.filter((voter) => voter !== id);
    const learners = after.learners.filter((learner) => learner !== id);
    if (type === "promote") voters.push(id);
    else if (type !== "remove") learners.push(id);
    if (voters.length === 0) continue;
    changes.push({ type, id });
    after = { voters, learners };
  }
  if (
    changes.length === 0 ||
    !isQuorum(after, (id) => isIntact(cluster, id, leader.configuration))
  ) {
    return undefined;
  }
  const action = {
    fault: "membership",
    node: leader.id,
    changes,
    force: random.chance(0.5),
  } as const;
  const dies = random.chance(0.25);
  const effects = random.integer(16);
  const crashAll = { afterMs: random.between(0, 10), downMs: downMsOfAll(cluster, random) };
  if (!dies) return action;
  return random.chance(0.2) ? { ...action, crashAll } : { ...action, effects };
}

/**
 * Picks a type of membership change. Additions are favoured so that clusters don't shrink to a
 * single voter and stay that way.
 */
function drawKindOfChange(
  { machines }: Cluster,
  { voters, learners }: Configuration,
  random: SeededRandom,
) {
  const outsiders = machines
    .map(({ id }) => id)
    .filter((id) => !voters.includes(id) && !learners.includes(id));
  const wish = random.next();
  if (wish < 0.3) return { type: "promote", among: learners } as const;
  if (wish < 0.6) return { type: "addLearner", among: outsiders } as const;
  if (wish < 0.75) return { type: "demote", among: voters } as const;
  return { type: "remove", among: random.chance(0.8) ? voters : learners } as const;
}
