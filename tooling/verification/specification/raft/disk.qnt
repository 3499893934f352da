// Persistence (thesis 3.8). Writes complete in order, and any that are pending are lost in a crash.
module disk {
  import state.* from "./state"

  pure val EMPTY_DISK: Stored = { term: 0, votedFor: NOBODY, log: [] }

  /// Returns the state of a server that has just started from the given disk.
  pure def start(id: Id, incarnation: int, stored: Stored, mayBootstrap: bool, now: int): Server = {
    id: id, incarnation: incarnation, mayBootstrap: mayBootstrap,
    term: stored.term, votedFor: stored.votedFor, log: stored.log, disk: stored, writes: [],
    role: Follower, commitIndex: 0, votedForDisk: 0, votes: Map(), preVotes: Map(),
    peers: Map(), rounds: [], hasHandedOver: false,
    promisedUntil: 0, pause: 0, timerAt: now + TIMEOUT.get(id), outbox: Set(),
    queued: Set(), inRounds: Set(), leader: NOBODY, forwarded: NOTHING_FORWARDED,
    lastRequest: 0, readEntry: { index: 0, term: 0 }, confirmed: Set(),
  }

  /// These messages can't be sent until pending writes finish, because the state they report has to
  /// survive a crash.
  pure def waitsForDisk(m: Message): bool = match m.body {
    | VoteRequest(_) => true
    | VoteResponse(_) => true
    | AppendAccepted(_) => true
    | AppendRejected(_) => true
    | _ => false
  }

  pure def startWrite(s: Server): Server = {
    val stored = { term: s.term, votedFor: s.votedFor, log: s.log }
    val written = if (s.writes == []) s.disk else s.writes[s.writes.length() - 1].stored
    if (stored == written) s
    else { ...s, writes: s.writes.append({ stored: stored, waiting: Set() }) }
  }

  pure def holdMessages(s: Server): Server =
    if (s.writes == []) s
    else {
      val held = s.outbox.filter(waitsForDisk)
      val newest = s.writes.length() - 1
      val write = { ...s.writes[newest], waiting: s.writes[newest].waiting.union(held) }
      { ...s, outbox: s.outbox.exclude(held), writes: s.writes.replaceAt(newest, write) }
    }

  pure def completeWrite(s: Server): Server =
    { ...s, disk: s.writes.head().stored, writes: s.writes.tail() }
}
