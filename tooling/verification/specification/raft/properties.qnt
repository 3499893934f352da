// The properties that must hold after every event.
module properties {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import election.* from "./election"
  import cluster.* from "./cluster"

  /// Facts that the servers may forget. No rule reads them.
  type History = {
    leaders: Set[{ term: int, id: Id, incarnation: int }],
    commits: Set[{ term: int, log: List[Entry] }],  // the committed log of each leader
    committedAtRead: List[int],  // for each read: the highest committed index when it began
  }
  pure val NO_HISTORY: History = { leaders: Set(), commits: Set(), committedAtRead: [] }

  var world: Cluster
  var history: History

  val servers = IDS.map(id => world.servers.get(id))

  pure def committed(s: Server): List[Entry] = s.log.slice(0, s.commitIndex)

  pure def startsWith(log: List[Entry], prefix: List[Entry]): bool =
    prefix.length() <= log.length() and log.slice(0, prefix.length()) == prefix

  pure def lastCommitted(h: History): int = h.commits.fold(0, (n, c) => max(n, c.log.length()))

  /// A leader may commit and step down in one event, so this takes both of its states.
  pure def record(h: History, before: Server, event: Event, s: Server): History = {
    committedAtRead:
      if (event == Read) h.committedAtRead.append(h.lastCommitted()) else h.committedAtRead,
    leaders:
      if (s.role != Leader) h.leaders
      else h.leaders.union(Set({ term: s.term, id: s.id, incarnation: s.incarnation })),
    commits:
      if (before.role != Leader or s.term != before.term or s.commitIndex <= before.commitIndex)
        h.commits
      else h.commits.filter(c => c.term != s.term).union(Set({ term: s.term, log: s.committed() })),
  }

  def isComplete(log: List[Entry]): bool = history.commits.forall(c => log.startsWith(c.log))

  // Raft (thesis, figure 3.2).

  val electionSafety = history.leaders.map(leader => leader.term).size() == history.leaders.size()

  val logMatching = {
    val logs = servers.map(s => s.log)
    logs.forall(x => logs.forall(y => x == y or 1.to(x.length()).forall(index =>
      y.holds(x.idAt(index)) implies y.slice(0, index) == x.slice(0, index))))
  }

  val leaderCompleteness = servers.forall(s => s.role == Leader implies
    history.commits.forall(c => c.term > s.term or s.log.startsWith(c.log)))

  /// Every server commits a part of one log, which a leader has committed.
  val stateMachineSafety = {
    val longest = history.commits.fold([], (log, c) => if (c.log.startsWith(log)) c.log else log)
    longest.isComplete() and servers.forall(s => longest.startsWith(s.committed()))
  }

  /// Thesis 6.4: a read sees every entry that was committed anywhere before it began, and only
  /// committed entries. Earlier writes and reads have seen no more than that.
  val readsAreLinearizable = world.confirmed.forall(c =>
    history.committedAtRead[c.read - 1] <= c.index and c.index <= history.lastCommitted())

  // The additions.

  /// True if the server would win an election after all servers have crashed and restarted.
  def couldWin(s: Server): bool = {
    val log = s.disk.log
    val c = log.configuration()
    val voters = servers.filter(voter =>
      c.counts(voter.id, voter.incarnation) and log.lastId().isUpToDate(voter.disk.log.lastId()))
    { ...s, log: log }.isElectedBy(voters.map(voter => voter.id))
  }

  /// Whichever disks are lost, a server that could win has every committed entry.
  val lostDisksLoseNoCommit =
    servers.forall(s => s.disk.log == [] or s.disk.log.isComplete() or not(s.couldWin()))

  /// Once an entry is committed, no initial voter with an empty log could bootstrap another
  /// cluster.
  val oneCluster = history.commits == Set() or servers.forall(s =>
    s.disk.log != [] or not(INITIAL_VOTERS.contains(s.id) and s.mayBootstrap and s.couldWin()))

  /// No timer makes a server campaign while it has promised not to vote.
  val promisesAreKept = servers.forall(s => s.promisedUntil <= s.timerAt)
}
