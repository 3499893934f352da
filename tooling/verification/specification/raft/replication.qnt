// Log replication (thesis 3.5), heartbeats and the commit rule (3.6.2).
module replication {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  pure def followers(s: Server): Set[Id] = s.log.configuration().members().exclude(Set(s.id))

  /// The leader can send any part of its log at any time, which covers every possible flow control
  /// policy.
  pure def sendAppend(s: Server, peer: Id, prevIndex: int, lastIndex: int): Server =
    s.send(peer, AppendRequest({
      prev: s.log.idAt(prevIndex),
      entries: s.log.slice(prevIndex, lastIndex),
      commitIndex: s.commitIndex,
    }))

  /// Heartbeats skip the log consistency check, so they can only commit entries that are already
  /// known to match.
  pure def sendHeartbeats(s: Server, pause: int, now: int): Server =
    s.followers().fold({ ...s, rounds: s.rounds.append(now) }, (t, peer) => {
      val progress = s.peers.get(peer)
      t.send(peer, HeartbeatRequest({
        round: t.rounds.length(),
        commitIndex: min(s.commitIndex, progress.matchIndex),
        pause: pause,
        // Unused in this model. The implementation needs it to tell a corrupted disk from a new
        // one.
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
      // Only truncate the log on a conflict, so that a delayed request can't delete newer entries.
      val log = if (s.log.holds(sent.lastId())) s.log else sent
      { ...s.follow(m, now), log: log }
        .commitTo(min(commitIndex, sent.length()))
        .send(m.sender, AppendAccepted(sent.length()))
    }

  pure def onHeartbeatRequest(
    s: Server, m: Message, round: int, commitIndex: int, pause: int, now: int
  ): Server = {
    // The leader's commit index might be based on acknowledgements from this server's previous
    // disk. We only know that our log is a prefix of the leader's if it ends with an entry from the
    // leader's term.
    val isVerified = s.log.lastId().term == m.term
    if (m.term < s.term) s.send(m.sender, HeartbeatResponse(0))
    else { ...s, pause: pause }.follow(m, now)
      .commitTo(if (isVerified) min(commitIndex, s.log.length()) else 0)
      .send(m.sender, HeartbeatResponse(round))
  }

  pure def awaits(s: Server, m: Message): bool =
    s.role == Leader and m.term == s.term and s.followers().contains(m.sender)
      and s.isFromCountedDisk(m)

  /// If the configuration doesn't record a learner's incarnation, the leader expects whichever one
  /// responded most recently.
  pure def isFromExpectedDisk(s: Server, m: Message): bool =
    s.log.configuration().incarnations.keys().contains(m.sender)
      or s.peers.get(m.sender).incarnation == m.incarnation

  pure def withProgress(s: Server, m: Message, progress: Progress): Server =
    { ...s, peers: s.peers.set(m.sender, { ...progress, incarnation: m.incarnation }) }

  /// Responses can arrive out of order, so never move matchIndex backwards.
  pure def onAppendAccepted(s: Server, m: Message, matchIndex: int): Server =
    if (not(s.awaits(m) and s.isFromExpectedDisk(m))) s
    else {
      val known = s.peers.get(m.sender)
      s.withProgress(m, { ...known, matchIndex: max(known.matchIndex, matchIndex) })
    }

  pure def lastRound(p: Progress): int = max(p.sinceRound, p.round)

  /// Only a response to a new round proves that a learner's disk has changed. Anything older could
  /// be a delayed message from its previous disk.
  pure def onHeartbeatResponse(s: Server, m: Message, round: int): Server =
    if (not(s.awaits(m)) or round <= s.peers.get(m.sender).lastRound()) s
    else {
      val known = s.peers.get(m.sender)
      val restarted = { ...NO_PROGRESS, sinceRound: known.lastRound() }
      s.withProgress(m, { ...(if (s.isFromExpectedDisk(m)) known else restarted), round: round })
    }

  /// The leader writes to disk in parallel with its followers, so it only counts itself once the
  /// entry is durable (thesis 10.2.1).
  pure def hasStored(s: Server, id: Id, index: int): bool =
    if (id == s.id) s.disk.log.holds(s.log.idAt(index)) else s.peers.get(id).matchIndex >= index

  /// A leader only commits entries from its own term by counting replicas (thesis 3.6.2).
  pure def advanceCommit(s: Server): Server =
    if (s.role != Leader) s
    else range(s.commitIndex + 1, s.log.length() + 1).foldl(s, (t, index) => {
      val isStored = s.log.configuration().isQuorum(IDS.filter(id => s.hasStored(id, index)))
      if (isStored and s.log.idAt(index).term == s.term) t.commitTo(index) else t
    })
}
