// Counters for the rare situations where bugs tend to show up. They measure how much coverage a run
// achieved.

/** The initial counters, all set to zero. */
export const nothingReached = {
  /** A candidate won an election. */
  leaderships: 0,
  /** A term ended without a leader being elected. */
  termsWithoutLeader: 0,
  leaderCrashes: 0,
  /** A leader's process was paused. */
  leaderPauses: 0,
  /** A process exited after its call to `close()` had resolved. */
  shutdownsFinished: 0,
  /** A leader called `close()`, and a new term had begun by the time it resolved. */
  handovers: 0,
  /** A process crashed while it was waiting for `close()`. */
  crashesInShutdown: 0,
  /** A leader was deposed while it had uncommitted entries. */
  deposedWithUncommitted: 0,
  /** Two servers were leader at the same time, in different terms. */
  twoLeaders: 0,
  /** Conflicting entries were truncated from a log. */
  logsRepaired: 0,
  /** A leader committed entries from an earlier term along with one from its own term. */
  oldTermCommits: 0,
  /** Writes were lost in a crash because they hadn't been flushed. */
  lostWrites: 0,
  /** A crash left a partially written record. */
  tornWrites: 0,
  /** A message was delivered out of order. */
  reorderedMessages: 0,
  /** A node stopped because of a disk error. */
  failStops: 0,
  /**
   * A proposal was overwritten by another entry, and the client was told that it had been dropped.
   */
  proposalsDropped: 0,
  /** A follower forwarded a proposal to the leader and returned the result. */
  proposalsForwarded: 0,
  /** A follower forwarded a proposal again, because an earlier attempt had been rejected. */
  proposalsForwardedAgain: 0,
  /** A forwarded proposal ended with an unknown outcome. */
  forwardedUnknown: 0,
  /**
   * A follower forwarded a proposal, but installed a snapshot covering that entry before it could
   * apply the entry itself.
   */
  forwardedInSnapshot: 0,
  /** A batch of forwarded proposals was lost in transit. */
  bundlesLost: 0,
  /** A batch of forwarded proposals was delivered more than once. */
  bundlesRepeated: 0,
  /** The leader committed one proposal in a forwarded batch but rejected another. */
  bundlesPartlyRejected: 0,
  /** A client retried an operation. Only applies to workloads with retryable operations. */
  retries: 0,
  /** An operation ended with an unknown outcome. */
  unknownOutcomes: 0,
  /** A linearizable read was served. */
  readsServed: 0,
  /** A follower served a linearizable read. */
  readsForwarded: 0,
  /** A linearizable read failed because no leader could confirm it. */
  readsLost: 0,
  /** Leadership was transferred to another server. */
  transfers: 0,
  /** A membership change completed. */
  membershipChanges: 0,
  /** A leader entered a joint configuration. */
  jointConfigurations: 0,
  /** A leader crashed while in a joint configuration. */
  leaderCrashesInJoint: 0,
  /** An uncommitted configuration was truncated from a log. */
  configurationsCutOff: 0,
  /** A leader was removed from the cluster or demoted. */
  leadersRemoved: 0,
  /** A node took or received a snapshot. */
  snapshots: 0,
  /** A node installed a snapshot that went beyond the end of its log. */
  snapshotsInstalled: 0,
  /** A node installed a snapshot that conflicted with entries in its log. */
  snapshotsOverConflict: 0,
  /** A node served a lease read without contacting any other node. */
  leaseReads: 0,
  /** The subset of `leaseReads` that were served by a voting follower. */
  followerLeaseReads: 0,
  /** The subset of `leaseReads` that were served by a learner or a removed server. */
  nonVoterLeaseReads: 0,
  /** A node refused to start because its disk was corrupted. */
  corruptionRejected: 0,
  /**
   * A node stopped or refused to start because a peer detected that its store had been rolled back.
   */
  oldCopiesRejected: 0,
  /** A node refused to start because it was given the wrong cluster name. */
  identityRejected: 0,
  /** A node was downgraded to an earlier build. Only applies to runs with multiple builds. */
  rollbacks: 0,
  /**
   * An election took place while no single build had a majority. Only applies to runs with multiple
   * builds.
   */
  mixedElections: 0,
  /**
   * A leader committed while its build wasn't running on a majority of nodes. Only applies to runs
   * with multiple builds.
   */
  mixedCommits: 0,
  /** A slow link dropped a message because its queue was full. */
  cloggedMessages: 0,
  /** A message arrived after its sender had lost its store. */
  lostStoreMessages: 0,
  chunksLost: 0,
  chunksDuplicated: 0,
  /** A snapshot chunk arrived partway through the transfer of a different snapshot. */
  chunksMixed: 0,
  /** A removed server requested votes. */
  outsiderCampaigns: 0,
  /** Two leaders from different terms had uncommitted membership changes at the same time. */
  rivalChanges: 0,
  /** A learner was promoted after catching up from a snapshot. */
  promotedAfterSnapshot: 0,
  /** Every process crashed while a membership change was uncommitted. */
  restartsMidChange: 0,
  /** A state machine threw an error. */
  applyFailures: 0,
  /** A process crashed in the middle of an asynchronous `apply`. */
  crashesInApply: 0,
  /** A process crashed while its state machine was installing a snapshot. */
  crashesInInstall: 0,
  /**
   * A client retried an operation after its session had expired. Only applies to workloads with
   * sessions.
   */
  expiredSessions: 0,
  /** An operation was rejected with a guarantee that it had no effect. */
  definiteRejections: 0,
  /**
   * A server moved to a later term, without a leader or a vote, before its leader lease had
   * expired.
   */
  termsPastPromises: 0,
  /** A node restarted with different settings. */
  settingsChanged: 0,
  /** The leader crashed during a sustained slowdown of disks, links or event loops. */
  lastingDelays: 0,
  /** State machines hung or stayed slow while clients were writing. */
  stalledApplies: 0,
  /** Disks hung, stayed slow or were nearly full while clients were writing. */
  stalledDisks: 0,
  /** Some of a node's outgoing messages hung or stayed slow while clients were writing. */
  stalledLinks: 0,
  /** The leader was kept down until the remaining nodes had served client requests. */
  leaderOutages: 0,
  /** A follower was kept down until the remaining nodes had served client requests. */
  followerOutages: 0,
  /** A node restarted with a different member list. */
  listsChanged: 0,
  /**
   * A voter change was rejected because a node's configured member list included too few of the
   * voters.
   */
  shortListsRejected: 0,
  /**
   * A node stopped because most of the servers in its member list belonged to a different cluster.
   */
  foreignStoresRejected: 0,
  /** A node was started on a store left over from an earlier cluster in the same run. */
  storesOfEarlierLives: 0,
  /** A node refused to start on another node's store. */
  clonesRejected: 0,
  /** A VM was reverted to a snapshot that included its memory. */
  machinesReverted: 0,
  /** Every voter in a node's member list lost its disk, but the other nodes still had a quorum. */
  initialVotersOutlived: 0,
  /** Every voter in a node's member list lost its disk, leaving the cluster without a quorum. */
  clustersLost: 0,
  /**
   * Empty nodes bootstrapped a new cluster to replace a lost one, either automatically or because
   * the operator told them to.
   */
  clustersBootstrappedAgain: 0,
  /** A new cluster was restored from one node's log or snapshot. */
  clustersRestored: 0,
  /** A client encountered a different cluster ID and ended its session. */
  callersOutlived: 0,
  /** A process won a two-node cluster's ticket. Only applies to runs with `witness`. */
  ticketsWon: 0,
  /** Two processes raced for a ticket, and one saw both of their marks before either had won. */
  ticketsTied: 0,
  /** One voter in a two-node cluster was kept down until the other had served client requests. */
  pairOutages: 0,
};

/** How many times a run reached each rare situation. */
export type ReachedCounters = typeof nothingReached;

/**
 * Returns the counters that show the effects of network and disk faults. They're captured before
 * the faults are healed, so that the recovery phase doesn't inflate them.
 */
export function faultEffectsIn(reached: ReachedCounters): Partial<ReachedCounters> {
  const {
    lostWrites,
    tornWrites,
    reorderedMessages,
    lostStoreMessages,
    chunksDuplicated,
    chunksMixed,
  } = reached;
  return {
    lostWrites,
    tornWrites,
    reorderedMessages,
    lostStoreMessages,
    chunksDuplicated,
    chunksMixed,
  };
}
