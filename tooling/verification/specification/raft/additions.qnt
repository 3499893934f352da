// Quorate's additions to the thesis. Each names the property of properties.qnt that it must keep.
module additions {
  import state.* from "./state"
  import quorum.* from "./quorum"

  // INCARNATIONS keep `lostDisksLoseNoCommit`.
  // A server that lost its disk has forgotten its votes and entries, so it must not count.

  pure def counts(c: Configuration, id: Id, incarnation: int): bool =
    not(c.incarnations.keys().contains(id)) or c.incarnations.get(id) == incarnation

  pure def isReplaced(s: Server): bool = not(s.log.configuration().counts(s.id, s.incarnation))

  /// A readmitted learner must not campaign in place of its old disk, which may have won the term.
  pure def isVotingDisk(s: Server, c: Configuration): bool =
    c.allVoters().contains(s.id) and c.counts(s.id, s.incarnation)

  pure def isFromCountedDisk(s: Server, m: Message): bool =
    s.log.configuration().counts(m.sender, m.incarnation)

  /// The new disk returns as a learner. If it took over the vote in one step, a majority with the
  /// old disk and a majority with the new disk could be disjoint.
  pure def readmitted(c: Configuration, id: Id, incarnation: int): Configuration = {
    ...c,
    voters: c.voters.exclude(Set(id)),
    learners: c.learners.union(Set(id)),
    incarnations: c.incarnations.put(id, incarnation),
  }

  // BOOTSTRAPPING keeps `oneCluster`.
  // An empty log records no incarnations, so its server cannot tell a new disk from a lost disk.

  pure def isElectedBy(s: Server, ids: Set[Id]): bool =
    if (s.log == []) INITIAL_VOTERS.subseteq(ids) else s.log.configuration().isQuorum(ids)

  pure def lacksPermission(s: Server): bool = s.log == [] and not(s.mayBootstrap)

  pure def permit(s: Server, mayBootstrap: bool): Server = {
    val t = { ...s, mayBootstrap: mayBootstrap }
    if (t.lacksPermission()) t.becomeFollower() else t
  }

  /// The disks that gave the pre-votes were all empty when the election began. A later disk may
  /// replace one that has committed entries since.
  pure def isFromLaterDisk(s: Server, m: Message): bool =
    s.log == [] and not(s.preVotes.keys().exists(id =>
      id == m.sender and s.preVotes.get(id) == m.incarnation))

  /// A first leader that lost its disk must not win its term again, with another first entry.
  pure def hasVotedForOtherDisk(s: Server, m: Message): bool =
    s.log == [] and s.votedFor != NOBODY and s.votedForDisk != m.incarnation

  /// The first entry of a cluster records the disks that voted. Later terms begin with an empty
  /// entry (thesis 6.4).
  pure def firstEntryOfTerm(s: Server): Content =
    if (s.log == []) Members({ ...BOOTSTRAP_ENTRY, incarnations: s.votes }) else Empty

  // LEASES FOR READS are checked with SPIN (spin/models/leases.pml). No read here asks for one.

  /// A new leader commits nothing for the length of a lease, which is less than a tick. Here that
  /// time passes in the step of the election. The first leader of a cluster does not wait.
  pure def waitsForLeases(was: Server, s: Server): bool =
    s.role == Leader and was.role != Leader and was.log != []

  // ADAPTIVE TIMING keeps `promisesAreKept`.
  // Advice moves the election timer, but never to a time before the end of the promise.

  /// Thesis 4.2.3: after each message of a leader, a server refuses to vote for one timeout.
  pure def promise(s: Server, now: int): Server =
    { ...s, promisedUntil: now + TIMEOUT.get(s.id) }

  pure def hearsLeader(s: Server, now: int): bool = s.role == Leader or now < s.promisedUntil

  /// If the leader has announced a pause, the timer waits longer, but the promise does not grow.
  pure def restartTimer(s: Server): Server = { ...s, timerAt: s.promisedUntil + s.pause }

  /// The connection to the leader has closed. The leader may still run, and reach the others.
  pure def onDisconnect(s: Server): Server = { ...s, timerAt: s.promisedUntil }

  // THE OTHER ADDITIONS only choose a time, a peer or a status, so they need no rule here.
  // - Backoff, measured delays and slow disks move timers. Here a timer fires at any allowed time.
  // - The leader's pace and commit notices choose heartbeats. Here a leader sends at any time.
  // - A preferred or faster leader is chosen by a transfer. Here a leader hands over at any time.
  // - The report of a removal changes the status, and turns pre-votes on. Here they are always on.
  // The comparison checks the timers and the requests of the code against these bounds. Its runs
  // contain no idle leader, no priorities, no automatic transfer and no report of a removal.
}
