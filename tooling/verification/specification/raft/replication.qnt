// Log replication (thesis 3.5), heartbeats, and the commit rule (3.6.2).
module replication {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  pure def followers(s: Server): Set[Id] = s.log.configuration().members().exclude(Set(s.id))

  /// A leader may send any part of its log at any time. That covers every kind of flow control.
  pure def sendAppend(s: Server, peer: Id, prevIndex: int, lastIndex: int): Server =
    s.send(peer, AppendRequest({
      prev: s.log.idAt(prevIndex),
      entries: s.log.slice(prevIndex, lastIndex),
      commitIndex: s.commitIndex,
    }))

  /// A heartbeat compares no logs, so it commits only entries that are known to match.
  pure def sendHeartbeats(s: Server, pause: int, now: int): Server =
    s.followers().fold({ ...s, rounds: s.rounds.append(now) }, (t, peer) => {
      val progress = s.peers.get(peer)
      t.send(peer, HeartbeatRequest({
        round: t.rounds.length(),
        commitIndex: min(s.commitIndex, progress.matchIndex),
        pause: pause,
        // No rule here reads it. The code needs it to tell a corrupted disk from a new one.
        matchIncarnation: progress.incarnation,
      }))
    })

  pure def follow(s: Server, m: Message, now: int): Server =
    { ...s.becomeFollower(), leader: m.sender }.promise(now).restartTimer()

  pure def commitTo(s: Server, index: int): Server =
    { ...s, commitIndex: max(s.commitIndex, index) }

  pure def onAppendRequest(
    s: Server, m: Message, prev: EntryId, entries: List[Entry], commitIndex: int, now: int
  ): Server =
    if (m.term < s.term) s.send(m.sender, AppendRejected(prev.index))
    else if (not(s.log.holds(prev))) s.follow(m, now).send(m.sender, AppendRejected(prev.index))
    else {
      val sent = s.log.slice(0, prev.index).concat(entries)
      // Only a conflict truncates the log. A delayed request must not delete later entries.
      val log = if (s.log.holds(sent.lastId())) s.log else sent
      { ...s.follow(m, now), log: log }
        .commitTo(min(commitIndex, sent.length()))
        .send(m.sender, AppendAccepted(sent.length()))
    }

  pure def onHeartbeatRequest(
    s: Server, m: Message, round: int, commitIndex: int, pause: int, now: int
  ): Server = {
    // The leader may rely on entries that an earlier disk of this server has acknowledged. Only an
    // entry of the leader's term shows that this log is a part of the leader's log.
    val isVerified = s.log.lastId().term == m.term
    if (m.term < s.term) s.send(m.sender, HeartbeatResponse(0))
    else { ...s, pause: pause }.follow(m, now)
      .commitTo(if (isVerified) min(commitIndex, s.log.length()) else 0)
      .send(m.sender, HeartbeatResponse(round))
  }

  pure def awaits(s: Server, m: Message): bool =
    s.role == Leader and m.term == s.term and s.followers().contains(m.sender)
      and s.isFromCountedDisk(m)

  /// A learner may have no recorded disk. The leader then expects the disk that responded last.
  pure def isFromExpectedDisk(s: Server, m: Message): bool =
    s.log.configuration().incarnations.keys().contains(m.sender)
      or s.peers.get(m.sender).incarnation == m.incarnation

  pure def withProgress(s: Server, m: Message, progress: Progress): Server =
    { ...s, peers: s.peers.set(m.sender, { ...progress, incarnation: m.incarnation }) }

  /// Responses may arrive out of order, so matchIndex never decreases.
  pure def onAppendAccepted(s: Server, m: Message, matchIndex: int): Server =
    if (not(s.awaits(m) and s.isFromExpectedDisk(m))) s
    else {
      val known = s.peers.get(m.sender)
      s.withProgress(m, { ...known, matchIndex: max(known.matchIndex, matchIndex) })
    }

  pure def lastRound(p: Progress): int = max(p.sinceRound, p.round)

  /// Only the response to a new round shows that a learner has another disk now.
  pure def onHeartbeatResponse(s: Server, m: Message, round: int): Server =
    if (not(s.awaits(m)) or round <= s.peers.get(m.sender).lastRound()) s
    else {
      val known = s.peers.get(m.sender)
      val restarted = { ...NO_PROGRESS, sinceRound: known.lastRound() }
      s.withProgress(m, { ...(if (s.isFromExpectedDisk(m)) known else restarted), round: round })
    }

  /// Thesis 10.2.1: a leader writes in parallel with its followers, and counts only its disk.
  pure def hasStored(s: Server, id: Id, index: int): bool =
    if (id == s.id) s.disk.log.holds(s.log.idAt(index)) else s.peers.get(id).matchIndex >= index

  /// Thesis 3.6.2: a leader counts replicas only for entries of its own term.
  pure def advanceCommit(s: Server): Server =
    if (s.role != Leader) s
    else range(s.commitIndex + 1, s.log.length() + 1).foldl(s, (t, index) => {
      val isStored = s.log.configuration().isQuorum(IDS.filter(id => s.hasStored(id, index)))
      if (isStored and s.log.idAt(index).term == s.term) t.commitTo(index) else t
    })
}
