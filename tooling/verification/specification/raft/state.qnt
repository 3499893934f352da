// Server state and message types (thesis figure 3.1). The rules in the other files are all
// functions that take a server's state and return its new state.
module state {
  type Id = str
  pure val NOBODY = ""
  pure val INITIAL_VOTERS = Set("a", "b", "c")
  pure val IDS = INITIAL_VOTERS.union(Set("d"))

  /// Each server's minimum election timeout, in ticks. The values deliberately differ.
  pure val TIMEOUT = Map("a" -> 3, "b" -> 2, "c" -> 4, "d" -> 2)

  type Configuration = {
    voters: Set[Id],
    outgoing: Set[Id],        // the old voters in a joint configuration (thesis 4.3)
    learners: Set[Id],        // non-voting members (thesis 4.2.1)
    incarnations: Id -> int,  // the incarnation (disk) that counts for each member
  }
  type Content = Empty | Command(int) | Members(Configuration)
  type Entry = { term: int, content: Content }
  type EntryId = { index: int, term: int }

  type Body =
    | PreVoteRequest(EntryId)  // the sender's last log entry
    | PreVoteResponse({ campaignTerm: int, granted: bool })
    | VoteRequest({ last: EntryId, isTransfer: bool })
    | VoteResponse({ granted: bool, candidateDisk: int })
    | AppendRequest({ prev: EntryId, entries: List[Entry], commitIndex: int })
    | AppendAccepted(int)      // the last index that matches the leader's log
    | AppendRejected(int)      // the index of the request's `prev`
    | HeartbeatRequest({ round: int, commitIndex: int, pause: int, matchIncarnation: int })
    | HeartbeatResponse(int)   // the round being acknowledged
    | TimeoutNow
    | ReadRequest(int)         // the request number
    | ReadResponse({ request: int, index: int })
  type Message = { sender: Id, receiver: Id, term: int, incarnation: int, body: Body }

  type Role = Follower | PreCandidate | Candidate | Leader
  type Stored = { term: int, votedFor: Id, log: List[Entry] }
  type Write = { stored: Stored, waiting: Set[Message] }
  type Progress = { matchIndex: int, incarnation: int, sinceRound: int, round: int }
  /// `number` identifies either one of the leader's own reads or a follower's request.
  type QueuedRead = { asker: Id, number: int }
  type RoundRead = { asker: Id, number: int, round: int, index: int }
  type Forwarded = { leader: Id, unsent: Set[int], sent: Set[int], sentAt: int }
  type Confirmed = { read: int, index: int }

  type Server = {
    id: Id,
    incarnation: int,         // starts at 1, and goes up each time the disk is replaced
    mayBootstrap: bool,            // whether it can campaign with an empty log to bootstrap
    term: int,
    votedFor: Id,
    log: List[Entry],
    disk: Stored,             // the durable term, vote and log, which survive a crash
    writes: List[Write],      // pending writes, oldest first
    role: Role,
    commitIndex: int,
    votedForDisk: int,        // the incarnation of votedFor, or 0 after a restart
    votes: Id -> int,         // candidate only: the incarnation of each server that voted for it
    preVotes: Id -> int,      // candidate only: likewise for pre-votes
    peers: Id -> Progress,    // leader only
    rounds: List[int],        // leader only: when each heartbeat round was sent
    hasHandedOver: bool,      // leader only: whether it has sent TimeoutNow in this term
    promisedUntil: int,       // the server refuses to vote until this time
    pause: int,               // the pause announced by the last heartbeat
    timerAt: int,             // the earliest time that the election timer can fire
    queued: Set[QueuedRead],  // leader only: reads waiting for a heartbeat round to start
    inRounds: Set[RoundRead], // leader only: reads waiting for a heartbeat round to finish
    leader: Id,               // follower only
    forwarded: Forwarded,     // follower only: reads waiting for the leader
    lastRequest: int,         // the number of the latest ReadIndex request
    readEntry: EntryId,       // the entry at the latest read index received from a leader
    confirmed: Set[Confirmed],
    outbox: Set[Message],
  }

  pure val NO_PROGRESS = { matchIndex: 0, incarnation: 0, sinceRound: 0, round: 0 }
  pure val NOTHING_FORWARDED: Forwarded = { leader: NOBODY, unsent: Set(), sent: Set(), sentAt: 0 }

  pure def min(x: int, y: int): int = if (x < y) x else y
  pure def max(x: int, y: int): int = if (x > y) x else y

  /// Log indexes start at 1. Index 0 is treated as having term 0.
  pure def idAt(log: List[Entry], index: int): EntryId =
    { index: index, term: if (index == 0) 0 else log[index - 1].term }

  pure def lastId(log: List[Entry]): EntryId = log.idAt(log.length())

  pure def holds(log: List[Entry], id: EntryId): bool =
    id.index <= log.length() and log.idAt(id.index) == id

  pure def hasCommittedInTerm(s: Server): bool = s.log.idAt(s.commitIndex).term == s.term

  pure def appendEntry(s: Server, content: Content): Server =
    { ...s, log: s.log.append({ term: s.term, content: content }) }

  pure def send(s: Server, receiver: Id, body: Body): Server = {
    val message =
      { sender: s.id, receiver: receiver, term: s.term, incarnation: s.incarnation, body: body }
    { ...s, outbox: s.outbox.union(Set(message)) }
  }

  pure def sendToAll(s: Server, ids: Set[Id], body: Body): Server =
    ids.exclude(Set(s.id)).fold(s, (t, id) => t.send(id, body))

  pure def becomeFollower(s: Server): Server = {
    ...s,
    role: Follower, votes: Map(), preVotes: Map(), queued: Set(), inRounds: Set(),
    peers: Map(), rounds: [], hasHandedOver: false,
  }

  /// A server that sees a higher term adopts it and becomes a follower (thesis 3.3).
  pure def adoptTerm(s: Server, term: int): Server =
    if (term > s.term) { ...s.becomeFollower(), term: term, votedFor: NOBODY, leader: NOBODY }
    else s
}
