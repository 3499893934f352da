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
    s.followers().fold(s, (t, peer) => {
      val commitIndex = min(s.commitIndex, s.peers.get(peer).matchIndex)
      t.send(peer, HeartbeatRequest({ sentAt: now, commitIndex: commitIndex, pause: pause }))
    })

  pure def follow(s: Server, now: int): Server = s.becomeFollower().promise(now)

  pure def commitTo(s: Server, index: int): Server =
    { ...s, commitIndex: max(s.commitIndex, index) }

  pure def onAppendRequest(
    s: Server, m: Message, prev: EntryId, entries: List[Entry], commitIndex: int, now: int
  ): Server =
    if (m.term < s.term) s.send(m.sender, AppendRejected)
    else if (not(s.log.holds(prev))) s.follow(now).send(m.sender, AppendRejected)
    else {
      val sent = s.log.slice(0, prev.index).concat(entries)
      // Only a conflict truncates the log. A delayed request must not delete later entries.
      val log = if (s.log.holds(sent.lastId())) s.log else sent
      { ...s.follow(now), log: log }
        .commitTo(min(commitIndex, sent.length()))
        .send(m.sender, AppendAccepted(sent.length()))
    }

  pure def onHeartbeatRequest(
    s: Server, m: Message, sentAt: int, commitIndex: int, pause: int, now: int
  ): Server =
    if (m.term < s.term) s.send(m.sender, AppendRejected)
    else {
      // The leader may still rely on entries that an earlier disk of this server acknowledged.
      val matched = if (s.isReplaced() or commitIndex > s.log.length()) 0 else commitIndex
      s.follow(now)
        .expectPause(pause)
        .commitTo(matched)
        .send(m.sender, HeartbeatResponse({ sentAt: sentAt, promise: TIMEOUT.get(s.id) }))
    }

  /// Responses may arrive out of order, so the progress of one disk never decreases.
  pure def recordProgress(s: Server, m: Message, matchIndex: int, promisedUntil: int): Server =
    if (s.role != Leader or m.term != s.term or not(s.followers().contains(m.sender))) s
    else {
      val last = s.peers.get(m.sender)
      val known = if (last.incarnation == m.incarnation) last else NO_PROGRESS
      val progress = {
        incarnation: m.incarnation,
        matchIndex: max(known.matchIndex, matchIndex),
        promisedUntil: max(known.promisedUntil, promisedUntil),
      }
      { ...s, peers: s.peers.set(m.sender, progress) }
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
