// The meaning of the option `ephemeral`: the rules of a node whose stores are in memory.
//
// Such a node stops when its cluster is lost. Without disks, a lost majority never returns, and the
// data of a survivor would keep the empty nodes from bootstrapping. The platform restarts the
// process with a new incarnation, so no earlier vote or acknowledgement counts for it.

import { QuorateError } from "@quorate/contracts";
import { diskRules, type StorageRules } from "./storage-rules.ts";

/** Much longer than an election or a restart, because a stop loses the data. */
const LEADERLESS_MS = 20_000;
/** A longer time between two reviews is a pause of this process. */
const MAX_STEP_MS = 1000;

/** Returns the rules for one node. */
export function storageRulesOf(options: {
  readonly ephemeral?: boolean | undefined;
}): StorageRules {
  if (options.ephemeral !== true) return diskRules;
  const limit = new LeaderlessLimit();
  return {
    kind: "memory",
    mayLackVolume: false,
    // A node without a leader loses its data, so one side must continue. The side with the later
    // configuration has probably run longer.
    yieldsTo(rival, own) {
      const lead = rival.configurationIndex - own.configurationIndex;
      return lead === 0 ? rival.clusterId < own.clusterId : lead > 0;
    },
    // There is no disk that an operator could correct.
    outvoted: () => clusterLost("most of its peers are in another cluster"),
    checkLeaderless: (isLeaderless, nowMs) => limit.check(isLeaderless, nowMs),
  };
}

class LeaderlessLimit {
  #leaderlessMs = 0;
  #checkedAtMs: number | undefined;

  /**
   * Throws `QUORATE_CLUSTER_CHANGED` at the limit. A pause of this process does not count, because
   * the other nodes may have been paused with it.
   */
  check(isLeaderless: boolean, nowMs: number): void {
    if (!isLeaderless) {
      this.#leaderlessMs = 0;
      this.#checkedAtMs = undefined;
      return;
    }
    this.#leaderlessMs += Math.min(nowMs - (this.#checkedAtMs ?? nowMs), MAX_STEP_MS);
    this.#checkedAtMs = nowMs;
    if (this.#leaderlessMs >= LEADERLESS_MS) {
      throw clusterLost(`it has had no leader for ${LEADERLESS_MS / 1000} s`);
    }
  }
}

function clusterLost(cause: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLUSTER_CHANGED",
    message: `this ephemeral node has lost its cluster: ${cause}`,
    hint:
      "restart the process: the empty node joins a running cluster, or bootstraps a new one. " +
      "If the data must survive, use a disk instead of the option ephemeral",
  });
}
