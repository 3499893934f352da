// Chooses per-node settings. Operators roll out a change one node at a time, so the cluster must
// stay safe and make progress while its nodes have different settings.

import type { NodeLimits, RaftTuning } from "@quorate/raft";
import type { FaultOptions } from "../faults/fault-options.ts";
import type { SeededRandom } from "../world/random.ts";

/** Options that can differ from node to node, and can change when a node restarts. */
export type NodeSettings = { readonly raft: RaftTuning; readonly limits?: NodeLimits };

/**
 * The fraction of clusters (or of nodes, with mixed settings) that use adaptive timing, which is
 * the production default.
 */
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

/** Returns the settings to use the next time a node starts, which may be the same as `previous`. */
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

/**
 * Picks random settings for pre-vote, the leader lease, assumed clock drift and adaptive timing.
 */
export function drawTuning(
  random: SeededRandom,
  { faults: { clockDrift }, leaseReaders }: Pick<ClusterSettings, "faults" | "leaseReaders">,
): RaftTuning {
  const preVote = random.chance(0.7);
  const leaderLease = random.chance(0.7);
  // Only lease reads are allowed to depend on clock accuracy. In runs without them, we sometimes
  // let clocks drift by more than the nodes assume.
  const allowsForDrift = random.chance(0.4) || leaseReaders > 0;
  // In the worst case, one clock runs fast by `clockDrift` while another runs slow by the same
  // factor.
  const neededDrift = 1 - 1 / (1 + clockDrift) ** 2;
  const maxClockDrift = Math.min(0.99, neededDrift + random.pick([0.001, 0.001, 0.2]));
  const adaptive = random.chance(ADAPTIVE_SHARE);
  const tuning = { preVote, leaderLease, checkQuorum: true, adaptive };
  return allowsForDrift ? { ...tuning, maxClockDrift } : tuning;
}
