// Quorate's additions to the thesis. Each names the property of properties.qnt that it must keep.
module additions {
  import state.* from "./state"
  import quorum.* from "./quorum"

  // INCARNATIONS keep `lostDisksLoseNoCommit`.
  // A server that lost its disk has forgotten its votes and entries, so it must not count.

  pure def counts(c: Configuration, id: Id, incarnation: int): bool =
    not(c.incarnations.keys().contains(id)) or c.incarnations.get(id) == incarnation

  pure def isReplaced(s: Server): bool = not(s.log.configuration().counts(s.id, s.incarnation))

  /// The new disk returns as a learner. If it took over the vote in one step, a majority with the
  /// old disk and a majority with the new disk could be disjoint.
  pure def readmitted(c: Configuration, id: Id, incarnation: int): Configuration = {
    ...c,
    voters: c.voters.exclude(Set(id)),
    learners: c.learners.union(Set(id)),
    incarnations: c.incarnations.put(id, incarnation),
  }

  // FORMING keeps `oneCluster`.
  // An empty log records no incarnations, so its server cannot tell a new disk from a lost disk.

  pure def isElectedBy(s: Server, ids: Set[Id]): bool =
    if (s.log == []) s.mayForm and FOUNDERS.subseteq(ids)
    else s.log.configuration().isQuorum(ids)

  /// The first entry of a cluster records the disks that voted. Later terms begin with an empty
  /// entry (thesis 6.4).
  pure def firstEntryOfTerm(s: Server): Content =
    if (s.log == []) Members({ ...FOUNDING, incarnations: s.votes }) else Empty

  // PROMISED LEASES keep `leaseReadsAreFresh`.
  // The thesis (6.4.1) assumes one election timeout for all servers. Here each follower states
  // its own, and the leader counts from the time at which it sent the heartbeat.

  /// Also called at each start, because the server may have promised just before it crashed.
  pure def promise(s: Server, now: int): Server =
    { ...s, promisedUntil: now + TIMEOUT.get(s.id), timerAt: now + TIMEOUT.get(s.id) }

  /// Thesis 4.2.3.
  pure def hearsLeader(s: Server, now: int): bool = s.role == Leader or now < s.promisedUntil

  pure def hasCommittedInTerm(s: Server): bool = s.log.idAt(s.commitIndex).term == s.term

  pure def hasLease(s: Server, now: int): bool = and {
    s.role == Leader,
    s.hasCommittedInTerm(),
    // The target of a transfer wins in spite of all promises, and TimeoutNow may arrive late.
    not(s.hasHandedOver),
    val bound = s.peers.keys().filter(id => now < s.peers.get(id).promisedUntil)
    s.log.configuration().isQuorum(bound.union(Set(s.id))),
  }

  // ADAPTIVE TIMING keeps `promisesAreKept`.
  // Advice moves the election timer, but never to a time before the end of the promise.

  /// The leader has announced a pause. The timer waits longer, but the promise does not grow.
  pure def expectPause(s: Server, pause: int): Server = { ...s, timerAt: s.timerAt + pause }

  /// The connection to the leader has closed. The leader may still run, and rely on its lease.
  pure def onDisconnect(s: Server): Server = { ...s, timerAt: s.promisedUntil }
}
