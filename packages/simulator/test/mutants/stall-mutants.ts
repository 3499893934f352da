// Deliberate bugs in how a cluster handles a node that's half broken.
import type { Mutant } from "./mutant.ts";

export const stallMutants: readonly Mutant[] = [
  {
    name: "keeps leading while its state machine is stuck",
    isFast: true,
    stall: { of: "apply", members: "leader" },
    edits: [
      {
        file: "additions/resignation.ts",
        find: "options.handsOverIfStalled ? stallTimer.wait : stallTimer.diskWait",
        replace: "stallTimer.diskWait",
      },
    ],
  },
  {
    name: "hands over to a voter whose state machine is just as slow",
    isFast: true,
    stall: { of: "apply", members: "all", delayMs: 7000 },
    edits: [
      {
        file: "additions/fitness.ts",
        find: "lagMs > negligibleMs(server) && { lagMs }",
        replace: "{}",
      },
    ],
  },
  {
    name: "steps down although every disk is just as slow",
    isFast: true,
    stall: { of: "disk", members: "all", delayMs: 2500 },
    edits: [
      {
        file: "rules/heartbeats.ts",
        find: "return ownDeadline + SLOWER_FACTOR * sharedLagMs(server, leader.peers);",
        replace: "return ownDeadline;",
      },
    ],
  },
  {
    name: "doesn't report its hung disk",
    isFast: true,
    stall: { of: "disk", members: "follower" },
    edits: [
      {
        file: "additions/stalls.ts",
        find: "return wait.ms < STALL_MS ? undefined : wait;",
        replace: "return undefined;",
      },
    ],
  },
  {
    name: "doesn't time how long a majority takes to acknowledge entries",
    isFast: true,
    stall: { of: "largeMessages", members: "leader" },
    edits: [
      {
        file: "additions/network-timer.ts",
        find: "server.commitIndex < index",
        replace: "false",
      },
    ],
  },
  {
    name: "doesn't time how long a majority takes to acknowledge heartbeats",
    isFast: true,
    stall: { of: "controlLane", members: "leader" },
    edits: [
      {
        file: "additions/network-timer.ts",
        find: "peer.confirmedRound) < round",
        replace: "peer.confirmedRound) < -Infinity",
      },
    ],
  },
  {
    name: "forgets its delays as soon as they end",
    isFast: true,
    stall: { of: "apply", members: "leader", isIntermittent: true },
    edits: [
      {
        file: "additions/resignation.ts",
        find: "FORGIVENESS = 1 / 20",
        replace: "FORGIVENESS = 20",
      },
    ],
  },
  {
    name: "never steps down when its offer fails",
    isFast: true,
    stall: { of: "appendLane", members: "leader" },
    edits: [
      {
        file: "additions/resignation.ts",
        find: "mayStepDown = canElect(server, peers, isFaster)",
        replace: "mayStepDown = false",
      },
    ],
  },
  {
    name: "steps down without starting an election",
    isFast: true,
    stall: { of: "appendLane", members: "leader", delayMs: 5300 },
    edits: [
      {
        file: "additions/giving-way.ts",
        find: "if (candidate !== undefined) server.send",
        replace: "if (false) server.send",
      },
    ],
  },
  {
    name: "forgets that it failed as leader",
    isFast: true,
    stall: { of: "largeMessages", members: "leader", prefersLeader: true, deadlineMs: 25_000 },
    edits: [
      { file: "additions/fitness.ts", find: "MEMORY_FACTOR = 100", replace: "MEMORY_FACTOR = 0" },
    ],
  },
  {
    name: "gives leadership back to an unfit preferred voter",
    isFast: true,
    stall: { of: "apply", members: "leader", prefersLeader: true },
    edits: [
      {
        file: "additions/preferred-leader.ts",
        find: "unfitnessOf(server, peers, peer) ?? obstacleOf",
        replace: "obstacleOf",
      },
    ],
  },
  {
    name: "gives leadership back to a preferred voter with a very slow link",
    isFast: true,
    stall: {
      of: "controlLane",
      members: "leader",
      delayMs: 1500,
      prefersLeader: true,
      deadlineMs: 25_000,
    },
    edits: [{ file: "additions/successors.ts", find: "> farthestMs", replace: "> Infinity" }],
  },
  {
    name: "keeps leading while its disk is nearly full",
    isFast: true,
    stall: { of: "diskSpace", members: "leader" },
    edits: [
      {
        file: "additions/resignation.ts",
        find: "if (server.fitness.host.isDiskLow) {",
        replace: "if (false) {",
      },
    ],
  },
  {
    name: "doesn't tell its leader that its disk is nearly full",
    isFast: true,
    stall: { of: "diskSpace", members: "all" },
    edits: [
      {
        file: "additions/fitness.ts",
        find: "...(isDiskLow &&",
        replace: "...(false &&",
      },
    ],
  },
  {
    name: "says that it's ready without pinging the leader",
    isFast: true,
    stall: { of: "appendLane", members: "follower", delayMs: 2000 },
    edits: [
      {
        package: "raft",
        file: "calls/ready-calls.ts",
        find: "call.canForward ||= this.#loop.raft.isLeader;",
        replace: "call.canForward = true;",
      },
    ],
  },
  {
    name: "ignores the answer to its readiness ping",
    isFast: true,
    stall: { of: "apply", members: "follower" },
    edits: [
      {
        package: "raft",
        file: "calls/ready-calls.ts",
        find: "{})) call.canForward = true;",
        replace: "{})) call.canForward = false;",
      },
    ],
  },
];
