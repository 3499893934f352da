// Chooses the settings of single nodes. Operators change a setting node by node, so a cluster
// must be safe and make progress while its nodes have different settings.

import type { NodeLimits, RaftTuning } from "@quorate/raft";
import type { FaultOptions } from "../faults/fault-options.ts";
import type { SeededRandom } from "../world/random.ts";

/** The options of a node that may differ between nodes, and between two starts of a node. */
export type NodeSettings = { readonly raft: RaftTuning; readonly limits?: NodeLimits };

/** The share of clusters, or of nodes, that use adaptive timing, which is a node's default. */
const ADAPTIVE_SHARE = 0.75;

const timeouts: readonly RaftTuning[] = [
  { electionTimeoutMs: [60, 120], heartbeatMs: 20 },
  { electionTimeoutMs: [150, 300], heartbeatMs: 50 },
  { electionTimeoutMs: [150, 300], heartbeatMs: 50 },
  { electionTimeoutMs: [400, 500], heartbeatMs: 30 },
  { electionTimeoutMs: [1000, 1500], heartbeatMs: 300 },
];

type ClusterSettings = {
  readonly raft: RaftTuning;
  readonly mixedSettings: boolean;
  readonly faults: FaultOptions;
  readonly leaseReaders: number;
};

/** Returns the settings for the next start of a node. It may keep its `previous` settings. */
export function settingsOfNextStart(
  { raft, mixedSettings, faults, leaseReaders }: ClusterSettings,
  random: SeededRandom,
  previous: NodeSettings | undefined,
): NodeSettings {
  if (!mixedSettings) return { raft: { adaptive: false, ...raft } };
  if (previous !== undefined && random.chance(0.5)) return previous;
  const tuning = {
    ...drawTuning(random, { faults, leaseReaders }),
    ...random.pick(timeouts),
    checkQuorum: random.chance(0.8),
    diskStallMs: random.pick([1000, 3000]),
  };
  const limits = {
    maxInflightMessages: random.pick([1, 4, 64]),
    maxInflightBytes: random.pick([256, 2 ** 23]),
    maxPendingReads: random.pick([2, 10_000]),
    maxPromotionLag: random.pick([1, 1000]),
  };
  return { raft: tuning, limits };
}

/** Chooses pre-vote, the leader lease, the assumed drift of clocks and the kind of timing. */
export function drawTuning(
  random: SeededRandom,
  { faults: { clockDrift }, leaseReaders }: Pick<ClusterSettings, "faults" | "leaseReaders">,
): RaftTuning {
  const preVote = random.chance(0.7);
  const leaderLease = random.chance(0.7);
  // Only lease reads may depend on clocks. In other runs, they may drift by more than is assumed.
  const allowsForDrift = random.chance(0.4) || leaseReaders > 0;
  // One clock may be fast by this factor while the other is slow by it.
  const neededDrift = 1 - 1 / (1 + clockDrift) ** 2;
  const maxClockDrift = Math.min(0.99, neededDrift + random.pick([0.001, 0.001, 0.2]));
  const adaptive = random.chance(ADAPTIVE_SHARE);
  const tuning = { preVote, leaderLease, checkQuorum: true, adaptive };
  return allowsForDrift ? { ...tuning, maxClockDrift } : tuning;
}
