// The safety properties, all of which must hold after every event.
module properties {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import election.* from "./election"
  import cluster.* from "./cluster"

  /// History variables record facts that the servers might forget. The rules never read them.
  type History = {
    leaders: Set[{ term: int, id: Id, incarnation: int }],
    commits: Set[{ term: int, log: List[Entry] }],  // the committed log of each leader
    committedAtRead: List[int],  // the highest committed index when each read started
  }
  pure val NO_HISTORY: History = { leaders: Set(), commits: Set(), committedAtRead: [] }

  var world: Cluster
  var history: History

  val servers = IDS.map(id => world.servers.get(id))

  pure def committed(s: Server): List[Entry] = s.log.slice(0, s.commitIndex)

  pure def startsWith(log: List[Entry], prefix: List[Entry]): bool =
    prefix.length() <= log.length() and log.slice(0, prefix.length()) == prefix

  pure def lastCommitted(h: History): int = h.commits.fold(0, (n, c) => max(n, c.log.length()))

  /// Takes the server's state both before and after the event, because a leader can commit and step
  /// down in a single event.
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

  // Raft's standard safety properties (thesis figure 3.2).

  val electionSafety = history.leaders.map(leader => leader.term).size() == history.leaders.size()

  val logMatching = {
    val logs = servers.map(s => s.log)
    logs.forall(x => logs.forall(y => x == y or 1.to(x.length()).forall(index =>
      y.holds(x.idAt(index)) implies y.slice(0, index) == x.slice(0, index))))
  }

  val leaderCompleteness = servers.forall(s => s.role == Leader implies
    history.commits.forall(c => c.term > s.term or s.log.startsWith(c.log)))

  /// Every server's committed entries are a prefix of the same log, which was committed by a
  /// leader.
  val stateMachineSafety = {
    val longest = history.commits.fold([], (log, c) => if (c.log.startsWith(log)) c.log else log)
    longest.isComplete() and servers.forall(s => longest.startsWith(s.committed()))
  }

  /// A read sees every entry that was committed anywhere before it started, and never sees
  /// uncommitted entries (thesis 6.4). That covers everything an earlier read or write could have
  /// observed.
  val readsAreLinearizable = world.confirmed.forall(c =>
    history.committedAtRead[c.read - 1] <= c.index and c.index <= history.lastCommitted())

  // Properties of Quorate's extensions.

  /// True if the server could win an election after every server crashed and restarted.
  def couldWin(s: Server): bool = {
    val log = s.disk.log
    val c = log.configuration()
    val voters = servers.filter(voter =>
      c.counts(voter.id, voter.incarnation) and log.lastId().isUpToDate(voter.disk.log.lastId()))
    { ...s, log: log }.isElectedBy(voters.map(voter => voter.id))
  }

  /// No matter which disks are lost, any server that could win an election has every committed
  /// entry.
  val lostDisksLoseNoCommit =
    servers.forall(s => s.disk.log == [] or s.disk.log.isComplete() or not(s.couldWin()))

  /// Once an entry has been committed, an initial voter with an empty log can't bootstrap a second
  /// cluster.
  val oneCluster = history.commits == Set() or servers.forall(s =>
    s.disk.log != [] or not(INITIAL_VOTERS.contains(s.id) and s.mayBootstrap and s.couldWin()))

  /// A server's election timer never fires while its promise not to vote is still in force.
  val promisesAreKept = servers.forall(s => s.promisedUntil <= s.timerAt)
}
