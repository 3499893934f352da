// The state of a server and the messages between servers (thesis, figure 3.1).
// Each rule in the other files is a function from a server to that server after the rule.
module state {
  type Id = str
  pure val NOBODY = ""
  pure val INITIAL_VOTERS = Set("a", "b", "c")
  pure val IDS = INITIAL_VOTERS.union(Set("d"))

  /// The minimum election timeout in ticks of the clock. It differs between servers on purpose.
  pure val TIMEOUT = Map("a" -> 3, "b" -> 2, "c" -> 4, "d" -> 2)

  type Configuration = {
    voters: Set[Id],
    outgoing: Set[Id],        // the old voters of a joint configuration (4.3)
    learners: Set[Id],        // members without a vote (4.2.1)
    incarnations: Id -> int,  // the disk with which each member counts
  }
  type Content = Empty | Command(int) | Members(Configuration)
  type Entry = { term: int, content: Content }
  type EntryId = { index: int, term: int }

  type Body =
    | PreVoteRequest(EntryId)  // the last entry of the sender
    | PreVoteResponse({ campaignTerm: int, granted: bool })
    | VoteRequest({ last: EntryId, isTransfer: bool })
    | VoteResponse({ granted: bool, candidateDisk: int })
    | AppendRequest({ prev: EntryId, entries: List[Entry], commitIndex: int })
    | AppendAccepted(int)      // the last index that matches the leader's log
    | AppendRejected(int)      // the index of the request's `prev`
    | HeartbeatRequest({ round: int, commitIndex: int, pause: int, matchIncarnation: int })
    | HeartbeatResponse(int)   // the round of the request
    | TimeoutNow
    | ReadRequest(int)         // the number of the request
    | ReadResponse({ request: int, index: int })
  type Message = { sender: Id, receiver: Id, term: int, incarnation: int, body: Body }

  type Role = Follower | PreCandidate | Candidate | Leader
  type Stored = { term: int, votedFor: Id, log: List[Entry] }
  type Write = { stored: Stored, waiting: Set[Message] }
  type Progress = { matchIndex: int, incarnation: int, sinceRound: int, round: int }
  /// `number` names a read of the leader itself, or the request of a follower.
  type QueuedRead = { asker: Id, number: int }
  type RoundRead = { asker: Id, number: int, round: int, index: int }
  type Forwarded = { leader: Id, unsent: Set[int], sent: Set[int], sentAt: int }
  type Confirmed = { read: int, index: int }

  type Server = {
    id: Id,
    incarnation: int,         // counts the disks of this server, from 1
    mayBootstrap: bool,            // it may campaign with an empty log, to bootstrap a new cluster
    term: int,
    votedFor: Id,
    log: List[Entry],
    disk: Stored,             // the part of term, vote and log that survives a crash
    writes: List[Write],      // in progress, the oldest first
    role: Role,
    commitIndex: int,
    votedForDisk: int,        // the incarnation of votedFor, or 0 after a restart
    votes: Id -> int,         // of a candidate: the incarnation of each server that voted for it
    preVotes: Id -> int,      // of a candidate: the same for its pre-votes
    peers: Id -> Progress,    // of a leader
    rounds: List[int],        // of a leader: when it sent each round of heartbeats
    hasHandedOver: bool,      // of a leader: it has sent TimeoutNow in this term
    promisedUntil: int,       // the server rejects votes before this time
    pause: int,               // the pause that the last heartbeat has announced
    timerAt: int,             // the election timer may fire at this time, or at any later time
    queued: Set[QueuedRead],  // of a leader: the reads that no round covers yet
    inRounds: Set[RoundRead], // of a leader: the reads that wait for the responses to a round
    leader: Id,               // of a follower
    forwarded: Forwarded,     // of a follower: the reads that wait for its leader
    lastRequest: int,         // the number of the latest request for a read index
    readEntry: EntryId,       // the entry at the latest read index from a leader
    confirmed: Set[Confirmed],
    outbox: Set[Message],
  }

  pure val NO_PROGRESS = { matchIndex: 0, incarnation: 0, sinceRound: 0, round: 0 }
  pure val NOTHING_FORWARDED: Forwarded = { leader: NOBODY, unsent: Set(), sent: Set(), sentAt: 0 }

  pure def min(x: int, y: int): int = if (x < y) x else y
  pure def max(x: int, y: int): int = if (x > y) x else y

  /// The log starts at index 1. Index 0 has the term 0.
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

  /// Thesis 3.3: a server that sees a later term adopts it.
  pure def adoptTerm(s: Server, term: int): Server =
    if (term > s.term) { ...s.becomeFollower(), term: term, votedFor: NOBODY, leader: NOBODY }
    else s
}
