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
  }
  pure val NO_HISTORY: History = { leaders: Set(), commits: Set() }

  pure def committed(s: Server): List[Entry] = s.log.slice(0, s.commitIndex)

  pure def startsWith(log: List[Entry], prefix: List[Entry]): bool =
    prefix.length() <= log.length() and log.slice(0, prefix.length()) == prefix

  /// A leader may commit and step down in one event, so this takes both of its states.
  pure def record(h: History, before: Server, s: Server): History = {
    leaders:
      if (s.role != Leader) h.leaders
      else h.leaders.union(Set({ term: s.term, id: s.id, incarnation: s.incarnation })),
    commits:
      if (before.role != Leader or s.term != before.term or s.commitIndex <= before.commitIndex)
        h.commits
      else h.commits.filter(c => c.term != s.term).union(Set({ term: s.term, log: s.committed() })),
  }

  pure def isComplete(log: List[Entry], h: History): bool =
    h.commits.forall(c => log.startsWith(c.log))

  // Raft (thesis, figure 3.2). Each property is stated for the server `s` that has just changed.

  pure def electionSafety(h: History): bool =
    h.leaders.map(leader => leader.term).size() == h.leaders.size()

  pure def logMatching(w: Cluster, s: Server): bool =
    IDS.forall(id => {
      val other = w.servers.get(id).log
      1.to(s.log.length()).forall(index =>
        other.holds(s.log.idAt(index)) implies other.slice(0, index) == s.log.slice(0, index))
    })

  pure def leaderCompleteness(w: Cluster, h: History): bool =
    IDS.forall(id => {
      val s = w.servers.get(id)
      s.role == Leader implies h.commits.forall(c => c.term > s.term or s.log.startsWith(c.log))
    })

  pure def stateMachineSafety(h: History, s: Server): bool = and {
    s.commitIndex == 0 or h.commits.exists(c => c.log.startsWith(s.committed())),
    h.commits.forall(c => c.log.startsWith(s.committed()) or s.committed().startsWith(c.log)),
  }

  // The additions.

  /// True if the server would win an election after all servers have crashed and restarted.
  pure def couldWin(w: Cluster, s: Server): bool = {
    val log = s.disk.log
    val c = log.configuration()
    { ...s, log: log }.isElectedBy(IDS.filter(id => {
      val voter = w.servers.get(id)
      c.counts(id, voter.incarnation) and log.lastId().isUpToDate(voter.disk.log.lastId())
    }))
  }

  /// Whichever disks are lost, a server that could win has every committed entry.
  pure def lostDisksLoseNoCommit(w: Cluster, h: History): bool =
    IDS.forall(id => {
      val s = w.servers.get(id)
      s.disk.log == [] or s.disk.log.isComplete(h) or not(w.couldWin(s))
    })

  /// Once an entry is committed, no server with an empty log could win.
  pure def oneCluster(w: Cluster, h: History): bool =
    h.commits == Set() or FOUNDERS.forall(id => {
      val s = w.servers.get(id)
      s.disk.log != [] or not(w.couldWin(s))
    })

  /// While a server has a lease, no later leader exists, and the server knows every commit.
  pure def leaseReadsAreFresh(w: Cluster, h: History): bool =
    IDS.forall(id => {
      val s = w.servers.get(id)
      s.hasLease(w.now) implies
        (h.leaders.forall(leader => leader.term <= s.term) and s.committed().isComplete(h))
    })

  /// While a leader relies on a promise, that server can neither time out nor vote.
  pure def promisesAreKept(w: Cluster): bool =
    IDS.forall(leader => {
      val peers = w.servers.get(leader).peers
      peers.keys().forall(id => {
        val s = w.servers.get(id)
        peers.get(id).promisedUntil <= min(s.timerAt, s.promisedUntil)
      })
    })

  pure def namesOf(facts: List[(str, bool)]): Set[str] =
    facts.foldl(Set(), (names, fact) => if (fact._2) names.union(Set(fact._1)) else names)

  pure def violations(w: Cluster, h: History, s: Server): Set[str] = namesOf([
    ("electionSafety", not(electionSafety(h))),
    ("logMatching", not(logMatching(w, s))),
    ("leaderCompleteness", not(leaderCompleteness(w, h))),
    ("stateMachineSafety", not(stateMachineSafety(h, s))),
    ("lostDisksLoseNoCommit", not(lostDisksLoseNoCommit(w, h))),
    ("oneCluster", not(oneCluster(w, h))),
    ("leaseReadsAreFresh", not(leaseReadsAreFresh(w, h))),
    ("promisesAreKept", not(promisesAreKept(w))),
  ])
}
