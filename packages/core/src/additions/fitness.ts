// Measures how fit a server is to lead. This extension isn't part of the Raft thesis.
//
// A server's *lag* is the longest it has recently had to wait for its own work, whatever the cause.
// Every server stores and applies the same entries, so their lags can be compared. Followers report
// theirs in each heartbeat response, and the leader uses the reports to decide whether it should
// give way (see resignation.ts) and who may take over (see successors.ts).

import type { HeartbeatResponse } from "../data/message.ts";
import type { ServerView } from "./server-view.ts";

/**
 * A server only counts as slower than another if it waits this many times as long. The margin is
 * generous because latency varies a lot, even between identical hosts.
 */
export const SLOWER_FACTOR = 3;
/** How long a wait counts towards a server's lag. Its weight fades over this period. */
const FADE_MS = 20_000;
/**
 * A leader's failure is remembered for this many times as long as it held up the cluster. Even if
 * the server keeps getting leadership back and failing again, that only costs 1% of the time.
 */
const MEMORY_FACTOR = 100;

/** What a follower tells its leader about its fitness. */
export type FitnessReport = Pick<HeartbeatResponse, "lagMs" | "unfitReason" | "sendingBytes">;

/** Tracks this server's own fitness, across terms. */
export class Fitness {
  /** See `Raft.reportHost`. */
  host: { isDiskLow: boolean; sendingBytes: number } = { isDiskLow: false, sendingBytes: 0 };
  #longestWait = { ms: 0, at: 0 };
  #failure = { lagMs: 0, endsAt: 0 };

  lagMs(now: number): number {
    return Math.max(this.#fadedMs(now), now < this.#failure.endsAt ? this.#failure.lagMs : 0);
  }

  onWait(now: number, ms: number): void {
    if (ms > this.#fadedMs(now)) this.#longestWait = { ms, at: now };
  }

  /**
   * Records that this server has stopped leading after holding up the cluster for `heldUpMs`. It
   * keeps its current lag until the failure is forgotten, because some faults only show on a
   * leader. If the next leader turns out to be just as slow, that lag also tells it to stay.
   */
  onFailedAsLeader(now: number, heldUpMs: number): void {
    const endsAt = Math.max(this.#failure.endsAt, now + MEMORY_FACTOR * heldUpMs);
    this.#failure = { lagMs: this.lagMs(now), endsAt };
  }

  report(server: ServerView): FitnessReport {
    const { isDiskLow, sendingBytes } = this.host;
    const lagMs = Math.round(this.lagMs(server.now));
    return {
      ...(lagMs > negligibleMs(server) && { lagMs }),
      ...(server.now < this.#failure.endsAt && { unfitReason: "failedAsLeader" }),
      ...(isDiskLow && { unfitReason: "diskLow" }),
      ...(sendingBytes > 0 && { sendingBytes }),
    };
  }

  #fadedMs(now: number): number {
    const { ms, at } = this.#longestWait;
    // Fade slowly at first, because followers have nothing to time while their leader is waiting.
    return ms * Math.max(0, 1 - ((now - at) / FADE_MS) ** 2);
  }
}

/** Returns the longest wait that doesn't count as slower than a server with this lag. */
export function comparableMs(server: ServerView, lagMs = 0): number {
  return SLOWER_FACTOR * Math.max(lagMs, negligibleMs(server));
}

function negligibleMs({ options }: ServerView): number {
  return options.timing.heartbeatMs / 2;
}
