// Quorate's extensions to the Raft thesis. Each section names the invariant in properties.qnt that
// it has to preserve.
module additions {
  import state.* from "./state"
  import quorum.* from "./quorum"

  // INCARNATIONS (preserves `lostDisksLoseNoCommit`)
  // A server that loses its disk forgets its votes and log, so it must not count towards a quorum.

  pure def counts(c: Configuration, id: Id, incarnation: int): bool =
    not(c.incarnations.keys().contains(id)) or c.incarnations.get(id) == incarnation

  pure def isReplaced(s: Server): bool = not(s.log.configuration().counts(s.id, s.incarnation))

  /// A readmitted learner must not campaign as its old incarnation, which might already have won
  /// the same term.
  pure def isVotingDisk(s: Server, c: Configuration): bool =
    c.allVoters().contains(s.id) and c.counts(s.id, s.incarnation)

  pure def isFromCountedDisk(s: Server, m: Message): bool =
    s.log.configuration().counts(m.sender, m.incarnation)

  /// A server with a new disk rejoins as a learner. If it got its vote back in a single step, a
  /// majority containing the old disk might not overlap with one containing the new disk.
  pure def readmitted(c: Configuration, id: Id, incarnation: int): Configuration = {
    ...c,
    voters: c.voters.exclude(Set(id)),
    learners: c.learners.union(Set(id)),
    incarnations: c.incarnations.put(id, incarnation),
  }

  // BOOTSTRAPPING (preserves `oneCluster`)
  // A server with an empty log doesn't know any incarnations, so it can't tell a brand-new disk
  // from a replacement for a lost one.

  pure def isElectedBy(s: Server, ids: Set[Id]): bool =
    if (s.log == []) INITIAL_VOTERS.subseteq(ids) else s.log.configuration().isQuorum(ids)

  pure def lacksPermission(s: Server): bool = s.log == [] and not(s.mayBootstrap)

  pure def permit(s: Server, mayBootstrap: bool): Server = {
    val t = { ...s, mayBootstrap: mayBootstrap }
    if (t.lacksPermission()) t.becomeFollower() else t
  }

  /// The disks that granted pre-votes were all known to be empty when the election started. A newer
  /// disk can't be trusted, because it might have replaced one that committed entries in the
  /// meantime.
  pure def isFromLaterDisk(s: Server, m: Message): bool =
    s.log == [] and not(s.preVotes.keys().exists(id =>
      id == m.sender and s.preVotes.get(id) == m.incarnation))

  /// If the first leader loses its disk, it must not win the same term again and write a different
  /// first entry.
  pure def hasVotedForOtherDisk(s: Server, m: Message): bool =
    s.log == [] and s.votedFor != NOBODY and s.votedForDisk != m.incarnation

  /// A cluster's first entry records the incarnations that voted for its leader. Every later term
  /// starts with a no-op entry (thesis 6.4).
  pure def firstEntryOfTerm(s: Server): Content =
    if (s.log == []) Members({ ...BOOTSTRAP_ENTRY, incarnations: s.votes }) else Empty

  // READ LEASES are checked with SPIN (spin/models/leases.pml), so reads here never request one.

  /// A new leader waits for one lease period, which is less than a tick, before committing
  /// anything. We model this by advancing the clock as part of the election. A cluster's first
  /// leader doesn't have to wait.
  pure def waitsForLeases(was: Server, s: Server): bool =
    s.role == Leader and was.role != Leader and was.log != []

  // ADAPTIVE TIMING (preserves `promisesAreKept`)
  // The election timer can be adjusted, but must never fire before the server's promise not to vote
  // has expired.

  /// After hearing from a leader, a server promises not to vote for one election timeout (thesis
  /// 4.2.3).
  pure def promise(s: Server, now: int): Server =
    { ...s, promisedUntil: now + TIMEOUT.get(s.id) }

  pure def hearsLeader(s: Server, now: int): bool = s.role == Leader or now < s.promisedUntil

  /// A pause announced by the leader delays the election timer, but doesn't extend the promise.
  pure def restartTimer(s: Server): Server = { ...s, timerAt: s.promisedUntil + s.pause }

  /// Losing the connection to the leader doesn't cancel the promise, because the leader might still
  /// be running and able to reach the other servers.
  pure def onDisconnect(s: Server): Server = { ...s, timerAt: s.promisedUntil }

  // THE OTHER EXTENSIONS only affect timing, the choice of peer or the reported status, so they
  // don't need rules of their own:
  // - Backoff, measured delays and slow disks adjust timers, which can already fire at any
  //   permitted time in this model.
  // - Leader pacing and commit notices decide when to send heartbeats, which can already be sent at
  //   any time.
  // - Moving to a preferred or faster leader uses a leadership transfer, which can already happen
  //   at any time.
  // - Telling a server it has been removed changes its status and enables pre-vote, which is always
  //   on here.
  //
  // The comparison with the implementation checks that its timers and requests stay within these
  // bounds. Those runs don't cover idle leaders, priorities, automatic transfers or removal
  // reports.
}
