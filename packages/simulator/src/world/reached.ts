// The counters for rare situations, in which defects usually appear. They show how much a run has
// covered.

/** Every rare situation, with a count of 0. */
export const nothingReached = {
  /** Elections won. */
  leaderships: 0,
  /** Terms without a leader. */
  termsWithoutLeader: 0,
  /** A leader crashed. */
  leaderCrashes: 0,
  /** The process of a leader was paused. */
  leaderPauses: 0,
  /** A leader with uncommitted entries was deposed. */
  deposedWithUncommitted: 0,
  /** Two servers were leaders at the same time, in different terms. */
  twoLeaders: 0,
  /** Conflicting entries were truncated from a log. */
  logsRepaired: 0,
  /** A leader committed entries of an earlier term together with one of its own. */
  oldTermCommits: 0,
  /** A crash lost writes that were not durable. */
  lostWrites: 0,
  /** A crash left a partial write. */
  tornWrites: 0,
  /** A message overtook another one. */
  reorderedMessages: 0,
  /** Nodes stopped because of a disk error. */
  failStops: 0,
  /** A proposal was replaced by another entry, and its client received that error. */
  proposalsDropped: 0,
  /** A follower forwarded a proposal, and returned its result. */
  proposalsForwarded: 0,
  /** A forwarded proposal ended with an unknown outcome. */
  forwardedUnknown: 0,
  /** A snapshot replaced the entry of a forwarded proposal before its follower had applied it. */
  forwardedInSnapshot: 0,
  /** A call with several forwarded proposals was lost. */
  bundlesLost: 0,
  /** Such a call arrived a second time. */
  bundlesRepeated: 0,
  /** The leader committed one proposal of such a call, and rejected another. */
  bundlesPartlyRejected: 0,
  /** Clients retried an operation. Only in workloads with retryable operations. */
  retries: 0,
  /** An operation ended with an unknown outcome. */
  unknownOutcomes: 0,
  /** Linearizable reads that were served. */
  readsServed: 0,
  /** Linearizable reads that were served by a follower. */
  readsForwarded: 0,
  /** Linearizable reads that a leader could not confirm. */
  readsLost: 0,
  /** Leadership transfers. */
  transfers: 0,
  /** Completed membership changes. */
  membershipChanges: 0,
  /** A leader used a joint configuration. */
  jointConfigurations: 0,
  /** A leader crashed in a joint configuration. */
  leaderCrashesInJoint: 0,
  /** An uncommitted configuration was truncated from a log. */
  configurationsCutOff: 0,
  /** A leader was removed from the cluster or demoted. */
  leadersRemoved: 0,
  /** Snapshots that were taken or received. */
  snapshots: 0,
  /** A received snapshot replaced a log that ended before it. */
  snapshotsInstalled: 0,
  /** A received snapshot replaced a log with conflicting entries. */
  snapshotsOverConflict: 0,
  /** Lease reads that were served without contact with other nodes. */
  leaseReads: 0,
  /** Those of `leaseReads` that a follower with a vote has served. */
  followerLeaseReads: 0,
  /** Those of `leaseReads` that a learner or a removed server has served. */
  nonVoterLeaseReads: 0,
  /** A node refused to start on a corrupted disk. */
  corruptionRejected: 0,
  /** A node stopped, or did not start, because a peer recognised its store as an older copy. */
  oldCopiesRejected: 0,
  /** A node refused to start with the name of another cluster. */
  identityRejected: 0,
  /** Nodes that were restarted with an earlier build. Only with several builds. */
  rollbacks: 0,
  /** Elections in which no single build had a majority. Only with several builds. */
  mixedElections: 0,
  /** Commits by a leader whose build ran on less than a majority. Only with several builds. */
  mixedCommits: 0,
  /** Messages that a slow link dropped because its queue was full. */
  cloggedMessages: 0,
  /** Messages that arrived after their sender had lost its store. */
  lostStoreMessages: 0,
  /** Lost snapshot chunks. */
  chunksLost: 0,
  /** Duplicated snapshot chunks. */
  chunksDuplicated: 0,
  /** Snapshot chunks that arrived among those of another snapshot. */
  chunksMixed: 0,
  /** A removed server requested votes. */
  outsiderCampaigns: 0,
  /** Two leaders of different terms had uncommitted membership changes at the same time. */
  rivalChanges: 0,
  /** A learner that had received a snapshot was promoted. */
  promotedAfterSnapshot: 0,
  /** All processes crashed while a membership change was not committed. */
  restartsMidChange: 0,
  /** A state machine threw an error. */
  applyFailures: 0,
  /** A process crashed in the middle of an asynchronous `apply`. */
  crashesInApply: 0,
  /** A process crashed while its state machine installed a snapshot. */
  crashesInInstall: 0,
  /**
   * A client retried an operation after its session had expired. Only in workloads with sessions.
   */
  expiredSessions: 0,
  /** Operations that were rejected with the guarantee that they have no effect. */
  definiteRejections: 0,
  /** A server entered a later term without a leader or a vote, while its leader lease still ran. */
  termsPastPromises: 0,
  /** A node restarted with other settings. */
  settingsChanged: 0,
  /** The leader crashed while disks, links or event loops stayed slow. */
  lastingDelays: 0,
  /** The leader stayed down until the other nodes had served their clients. */
  leaderOutages: 0,
  /** The same for a follower. */
  followerOutages: 0,
  /** A node restarted with another list of members. */
  listsChanged: 0,
  /** A change of the voters was rejected because a member lists too few of them. */
  shortListsRejected: 0,
  /** A node stopped because most servers in its list belong to another cluster. */
  foreignStoresRejected: 0,
  /** A node was started on a store of an earlier life of the cluster. */
  storesOfEarlierLives: 0,
  /** A node refused to start on the store of another node. */
  clonesRejected: 0,
  /** A machine was reverted to a snapshot with its memory. */
  machinesReverted: 0,
  /** All servers of a list lost their disks, and the other nodes still had a quorum. */
  initialVotersOutlived: 0,
  /** All servers of a list lost their disks, and the cluster needed them. */
  clustersLost: 0,
  /** Empty nodes replaced a lost cluster, by themselves or on the operator's command. */
  clustersBootstrappedAgain: 0,
  /** A new cluster began with the log or the snapshot of one node. */
  clustersRestored: 0,
  /** A client met another cluster id, and ended its session. */
  callersOutlived: 0,
  /** A process won the ticket of a pair. Only with `witness`. */
  ticketsWon: 0,
  /** A process saw its own mark and that of another, before either had won. */
  ticketsTied: 0,
  /** One voter of a pair stayed down until the other had served its clients. */
  pairOutages: 0,
};

/** How often each rare situation occurred. */
export type ReachedCounters = typeof nothingReached;

/**
 * Returns the counters that prove faults of the network and the disks. The recovery must not add to
 * them.
 */
export function corruptionIn(reached: ReachedCounters): Partial<ReachedCounters> {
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
