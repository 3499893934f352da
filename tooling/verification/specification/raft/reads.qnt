// Linearizable reads (thesis 6.4). Each read is confirmed with a read index, and can then be served
// by any server that has applied that index. These rules preserve `readsAreLinearizable`.
module reads {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import replication.* from "./replication"

  pure def enqueue(s: Server, asker: Id, number: int): Server =
    { ...s, queued: s.queued.union(Set({ asker: asker, number: number })) }

  pure def confirm(s: Server, numbers: Set[int], index: int): Server =
    { ...s, confirmed: s.confirmed.union(numbers.map(read => { read: read, index: index })) }

  /// An index of 0 means that the request was rejected.
  pure def respond(s: Server, asker: Id, request: int, index: int): Server =
    s.send(asker, ReadResponse({ request: request, index: index }))

  /// A new read never piggybacks on a request that has already been sent, because the response
  /// could predate the read.
  pure def beginRead(s: Server, read: int): Server =
    if (s.role == Leader) s.enqueue(s.id, read)
    else if (s.leader == NOBODY) s
    else {
      val f = s.forwarded
      { ...s, forwarded: { ...f, leader: s.leader, unsent: f.unsent.union(Set(read)) } }
    }

  // LEADER

  /// A new leader doesn't know how much its predecessor committed until it commits an entry itself.
  pure def hasReadIndex(s: Server): bool = s.hasCommittedInTerm()

  pure def confirmRounds(s: Server): Server =
    s.inRounds.fold(s, (t, r) => {
      val echoes = IDS.filter(id => id == s.id or s.peers.get(id).round >= r.round)
      val rest = { ...t, inRounds: t.inRounds.exclude(Set(r)) }
      if (not(s.log.configuration().isQuorum(echoes))) t
      else if (r.asker == s.id) rest.confirm(Set(r.number), r.index)
      else rest.respond(r.asker, r.number, r.index)
    })

  /// A heartbeat round can only confirm reads that arrived before it started.
  pure def startRound(s: Server, pause: int, now: int): Server = {
    val t = s.sendHeartbeats(pause, now)
    val covered = s.queued.map(r =>
      { asker: r.asker, number: r.number, round: t.rounds.length(), index: s.commitIndex })
    if (not(s.hasReadIndex())) t
    else { ...t, queued: Set(), inRounds: s.inRounds.union(covered) }.confirmRounds()
  }

  pure def afterHeartbeatResponse(s: Server, m: Message, round: int): Server =
    if (s.awaits(m) and s.isFromExpectedDisk(m) and round > s.peers.get(m.sender).sinceRound)
      s.confirmRounds()
    else s

  /// This optimization isn't in the thesis. The sender was still in this term after its reads
  /// started, and the leader is in it too. If the two of them form a majority, no newer leader
  /// could have been elected before those reads started.
  pure def isConfirmedByRequest(s: Server, m: Message): bool = and {
    m.term == s.term,
    s.isFromCountedDisk(m),
    s.log.configuration().isQuorum(Set(s.id, m.sender)),
  }

  pure def onReadRequest(s: Server, m: Message, request: int): Server =
    if (s.role != Leader) s.respond(m.sender, request, 0)
    else if (not(s.followers().contains(m.sender))) s
    else if (s.hasReadIndex() and s.isConfirmedByRequest(m))
      s.respond(m.sender, request, s.commitIndex)
    else s.enqueue(m.sender, request)

  // FOLLOWER

  pure def sendRequest(s: Server, now: int): Server =
    { ...s, forwarded: { ...s.forwarded, sentAt: now } }.send(s.leader, ReadRequest(s.lastRequest))

  /// Only one request is in flight at a time. If the leader changes, all pending reads are
  /// rejected.
  pure def forward(s: Server, now: int): Server = {
    val f = s.forwarded
    if (f.leader != s.leader) { ...s, forwarded: NOTHING_FORWARDED }
    else if (f.sent != Set() or f.unsent == Set()) s
    else {
      ...s,
      lastRequest: s.lastRequest + 1, forwarded: { ...f, sent: f.unsent, unsent: Set() },
    }.sendRequest(now)
  }

  /// Resends the outstanding request after a heartbeat, in case it or its response was lost.
  pure def afterHeartbeatRequest(s: Server, m: Message, now: int): Server = {
    val f = s.forwarded
    val isDue = f.sent != Set() and now > f.sentAt
    if (isDue and m.term == s.term and f.leader == s.leader) s.sendRequest(now) else s
  }

  pure def onReadResponse(s: Server, m: Message, request: int, index: int): Server = {
    val closed = { ...s, forwarded: { ...s.forwarded, sent: Set() } }
    if (s.forwarded.sent == Set() or request != s.lastRequest) s
    else if (index == 0) closed
    else if (s.log.length() == 0 or index <= s.readEntry.index)
      closed.confirm(s.forwarded.sent, index)
    else { ...closed, readEntry: { index: index, term: m.term } }.confirm(s.forwarded.sent, index)
  }

  /// A follower can use a read index as its commit index, as long as its log is a prefix of the log
  /// of the leader that sent it.
  pure def commitReadIndex(s: Server): Server =
    if (s.log.lastId().term != s.readEntry.term) s
    else s.commitTo(min(s.readEntry.index, s.log.length()))

  /// Runs after every event.
  pure def serveReads(s: Server, now: int): Server = {
    val t = s.forward(now).commitReadIndex()
    if (t.queued != Set() and t.inRounds == Set() and t.hasReadIndex()) t.startRound(0, now) else t
  }
}
