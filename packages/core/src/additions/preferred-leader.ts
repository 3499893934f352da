// A leader offers its role to a better voter. Not in the thesis, which only mentions the idea
// (3.10).
//
// A voter is better if it has a higher priority, or if the leader's own disk holds up the clients.
// An offer is an ordinary leadership transfer. Elections ignore priorities and disks, so offers do
// not affect safety.

import { priorityOf } from "../data/configuration.ts";
import type { NodeId } from "../data/types.ts";
import type { Progress } from "../state/progress.ts";
import type { ServerView } from "./server-view.ts";
import type { DiskSpeed } from "./slow-hardware.ts";

/** The wait before the first offer and between two offers, in maximum election timeouts. */
const TIMEOUTS_BETWEEN_OFFERS = 10;
/** The wait doubles with each failed offer, at most this many times. */
const MAX_DOUBLINGS = 6;
/** A leader keeps its role through slow writes for this many maximum election timeouts. */
const TOLERATED_TIMEOUTS = 5;

type OfferingServer = ServerView & {
  readonly disk: DiskSpeed;
  readonly failedOffers: FailedOffers;
};

type Peers = ReadonlyMap<NodeId, Progress>;

/** The offers of one leader in one term. */
export class LeadershipOffers {
  /** The time of the election or of the latest offer. */
  #offeredAt: number;
  /** Since when entries are committed that are not on the leader's own disk yet. */
  #behindFollowersSince: number | undefined;

  constructor(now: number) {
    this.#offeredAt = now;
  }

  /** Returns the voter to which the leader should transfer its role now. Called once per turn. */
  takeTarget(server: OfferingServer, peers: Peers): NodeId | undefined {
    const isHeldUp = this.#pollDiskBottleneck(server);
    if (server.now < this.#offeredAt + TIMEOUTS_BETWEEN_OFFERS * server.maxTimeoutMs) {
      return undefined;
    }
    const target = isHeldUp ? fasterVoter(server, peers) : preferredVoter(server, peers);
    if (target === undefined) return undefined;
    this.#offeredAt = server.now;
    server.failedOffers.add(server, target);
    return target;
  }

  /** True if the leader's disk stays slow, and a majority stores entries long before it does. */
  #pollDiskBottleneck(server: OfferingServer): boolean {
    const { now, commitIndex, durability, disk } = server;
    if (commitIndex <= durability.durableIndex) {
      this.#behindFollowersSince = undefined;
      return false;
    }
    this.#behindFollowersSince ??= now;
    const isFarBehind = now - this.#behindFollowersSince >= server.options.timing.heartbeatMs;
    return isFarBehind && disk.slowForMs(now) >= TOLERATED_TIMEOUTS * server.maxTimeoutMs;
  }
}

type Failures = {
  readonly count: number;
  /** No further offer is made before this time. */
  readonly retryAt: number;
  /** The index of the configuration at the last offer. A new configuration resets the count. */
  readonly configurationIndex: number;
};

/**
 * The offers that have not made their target the leader. A voter that cannot win would otherwise
 * interrupt the writes again and again. This state outlasts a term, because a failed offer often
 * deposes the leader that made it.
 */
export class FailedOffers {
  readonly #byTarget = new Map<NodeId, Failures>();

  /** Records an offer as failed, until {@link forget} is called for its target. */
  add(server: ServerView, target: NodeId): void {
    const configurationIndex = server.configurations.current.index;
    const before = this.#byTarget.get(target);
    const count = before?.configurationIndex === configurationIndex ? before.count + 1 : 1;
    const waitMs =
      TIMEOUTS_BETWEEN_OFFERS * server.maxTimeoutMs * 2 ** Math.min(count, MAX_DOUBLINGS);
    this.#byTarget.set(target, { count, retryAt: server.now + waitMs, configurationIndex });
  }

  forget(target: NodeId): void {
    this.#byTarget.delete(target);
  }

  allowsOffer({ configurations, now }: ServerView, target: NodeId): boolean {
    const failures = this.#byTarget.get(target);
    if (failures?.configurationIndex !== configurations.current.index) return true;
    return now >= failures.retryAt;
  }
}

/** Returns a ready voter whose priority exceeds that of this server. */
function preferredVoter(server: OfferingServer, peers: Peers): NodeId | undefined {
  const { configuration } = server;
  if ((configuration.records ?? []).length === 0) return undefined;
  const own = priorityOf(configuration, server.id);
  const preferred = configuration.voters.filter(
    (voter) => priorityOf(configuration, voter) > own && pollReadiness(server, peers, voter),
  );
  // A voter with a slower disk would pass the role on and receive it again, without end.
  const ownWriteMs = server.disk.slowWriteMs(server.now) ?? 0;
  const fastEnough = preferred.filter((voter) => slowWriteMsOf(peers, voter) <= 2 * ownWriteMs);
  return withHighestPriority(server, fastEnough);
}

/** Returns a ready voter whose disk is at least twice as fast as that of this server. */
function fasterVoter(server: OfferingServer, peers: Peers): NodeId | undefined {
  const ownWriteMs = server.disk.slowWriteMs(server.now) ?? 0;
  const faster = server.configuration.voters.filter(
    (voter) => pollReadiness(server, peers, voter) && 2 * slowWriteMsOf(peers, voter) < ownWriteMs,
  );
  return withHighestPriority(server, faster);
}

/**
 * Returns true if the voter is responsive and nearly up to date, so that a transfer would barely
 * delay writes. Also forgets the failed offers to a voter that has gone silent.
 */
function pollReadiness(server: OfferingServer, peers: Peers, voter: NodeId): boolean {
  const progress = peers.get(voter);
  if (progress === undefined) return false;
  const silentMs = server.now - progress.silentSince(server);
  // After an outage, the cause of the earlier failures may be gone.
  if (silentMs >= server.maxTimeoutMs) server.failedOffers.forget(voter);
  const isUpToDate = progress.mode === "replicate" && progress.matchIndex >= server.commitIndex;
  return (
    isUpToDate && silentMs < server.minTimeoutMs && server.failedOffers.allowsOffer(server, voter)
  );
}

function withHighestPriority(
  { configuration }: ServerView,
  voters: readonly NodeId[],
): NodeId | undefined {
  return voters.toSorted((a, b) => priorityOf(configuration, b) - priorityOf(configuration, a))[0];
}

function slowWriteMsOf(peers: Peers, voter: NodeId): number {
  return peers.get(voter)?.speed.slowWriteMs ?? 0;
}
