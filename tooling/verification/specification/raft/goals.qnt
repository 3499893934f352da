// Coverage goals: rare situations that the runs are required to reach. An invariant tells us very
// little about a rule that was never exercised.
module goals {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"
  import replication.* from "./replication"
  import cluster.* from "./cluster"

  pure def isVote(m: Message): bool = match m.body {
    | VoteResponse(r) => r.granted
    | PreVoteResponse(r) => r.granted
    | _ => false
  }

  pure def isRequestForVote(m: Message): bool = match m.body {
    | VoteRequest(_) => true
    | PreVoteRequest(_) => true
    | _ => false
  }

  pure def commitIndexIn(m: Message): int = match m.body {
    | HeartbeatRequest(r) => r.commitIndex
    | _ => 0
  }

  /// The goals that can be reached when a leader receives a ReadIndex request.
  pure def goalsOfRequest(w: Cluster, s: Server, m: Message, request: int): str -> bool = {
    val c = s.log.configuration()
    val asker = w.servers.get(m.sender)
    val hasResponded = w.sent.exists(sent =>
      sent.body == ReadResponse({ request: request, index: s.commitIndex }))
    val isDeposed = IDS.exists(id =>
      w.servers.get(id).term > s.term and w.servers.get(id).commitIndex > s.commitIndex)
    val isLearner = c.learners.contains(m.sender)
    val isReadmitted = isLearner and m.incarnation > 1 and s.isFromCountedDisk(m)
    Map(
      "a request confirms a read in a joint configuration" ->
        (hasResponded and c.outgoing != Set()),
      "a request confirms a read during a transfer" -> (hasResponded and s.hasHandedOver),
      "a deposed leader responds to a late request" -> (hasResponded and isDeposed),
      "a request arrives after its successor was sent" -> (request < asker.lastRequest),
      "a request of an earlier term reaches a leader" -> (m.term < s.term),
      "a request precedes the first commit of a leader" -> not(s.hasCommittedInTerm()),
      "a request reaches a leader without a vote" -> not(c.allVoters().contains(s.id)),
      "a new disk asks a deposed leader" -> (isDeposed and not(s.isFromCountedDisk(m))),
      "a learner asks a deposed leader" -> (isDeposed and isLearner),
      "a disk asks before its readmission is committed" -> (isReadmitted and s.isChanging()),
      "a disk asks after its readmission is committed" -> (isReadmitted and not(s.isChanging())),
      "a deposed leader and a reader are a majority of only the new voters" ->
        (isDeposed and c.outgoing != Set() and Set(s.id, m.sender).isMajority(c.voters)),
    )
  }

  pure def goalsOfReads(w: Cluster, was: Server, m: Message, s: Server): str -> bool =
    match m.body {
      | ReadRequest(request) => if (s.role == Leader) goalsOfRequest(w, s, m, request) else Map()
      | ReadResponse(r) => Map(
          "a read index commits entries" -> (s.commitIndex > was.commitIndex),
          "a read index would commit an entry of an old leader" ->
            (w.confirmed != Set() and s.commitIndex < r.index and r.index <= s.log.length()),
          "a read waits for the next request" -> (s.lastRequest > was.lastRequest),
        )
      | HeartbeatRequest(_) => Map(
          "a follower repeats its request" -> (s.forwarded.sentAt > was.forwarded.sentAt),
        )
      | _ => Map("a round confirms a read" -> (w.confirmed != Set()))
    }

  pure def reached(holdsFor: str -> bool): Set[str] =
    holdsFor.keys().filter(goal => holdsFor.get(goal))

  /// Returns the goals reached by an event that changed a server's state from `was` to `s`.
  pure def goalsOf(w: Cluster, was: Server, event: Event, s: Server): Set[str] = {
    val c = s.log.configuration()
    val received = match event { | Receive(m) => Set(m) | ReceiveCopy(m) => Set(m) | _ => Set() }
    val leads = s.role == Leader
    val hasWon = leads and was.role != Leader
    val hasCommitted = leads and s.commitIndex > was.commitIndex
    val holders = IDS.filter(id =>
      leads and s.commitIndex < s.log.length() and s.hasStored(id, s.commitIndex + 1))
    val isPromised = w.now < s.promisedUntil
    val goals = Map(
      "an entry of an old term is on a majority, but not committed" -> c.isQuorum(holders),
      "a follower replaces entries" ->
        (received != Set() and not(s.log.holds(was.log.lastId()))),
      "a crash loses a vote" ->
        (event == Restart and was.votedFor != NOBODY and s.votedFor != was.votedFor),
      "a crash loses entries of a leader" ->
        (event == Restart and was.role == Leader and s.log != was.log),
      "a leader is elected in a joint configuration" -> (hasWon and c.outgoing != Set()),
      "a leader is elected after its removal" -> (hasWon and not(c.allVoters().contains(s.id))),
      "a removed leader steps down" ->
        (was.role == Leader and not(leads) and s.term == was.term and s.commitIndex > 0),
      "a single voter commits" -> (hasCommitted and c.allVoters().size() == 1),
      "the vote of a new disk does not count" ->
        (s.votes != Map() and received.exists(m => m.isVote() and not(s.isFromCountedDisk(m)))),
      "a readmitted server is elected" -> (hasWon and s.incarnation > 1 and s.log.length() > 1),
      "a readmitted learner times out without a commit index" -> (event == Timeout
        and c.learners.contains(s.id) and s.incarnation > 1 and s.commitIndex == 0),
      "a learner changes its disk" -> (leads and not(hasWon) and received.exists(m =>
        was.peers.get(m.sender).matchIndex > s.peers.get(m.sender).matchIndex)),
      "a heartbeat would commit an entry of an old leader" -> received.exists(m =>
        m.commitIndexIn() > 0 and m.commitIndexIn() <= s.log.length()
          and not(w.servers.get(m.sender).log.holds(s.log.idAt(m.commitIndexIn())))),
      "a majority does not suffice to bootstrap a cluster" ->
        (s.log == [] and w.lostDisks() > 0 and s.votes.keys().size() == 2),
      "a first election gets the vote of a later disk" ->
        (s.role == Candidate and received.exists(m => m.isVote() and s.isFromLaterDisk(m))),
      "an empty server lacks the permission to bootstrap" -> (event == Timeout and s.lacksPermission()),
      "a first leader asks for its term again with a new disk" -> received.exists(m =>
        m.isRequestForVote() and m.term == s.term and m.sender == s.votedFor
          and s.votedForDisk > 0 and s.hasVotedForOtherDisk(m)),
      "a connection closes during a promise" -> (event == Disconnect and isPromised),
      "a server is asked to campaign during a promise" -> (event == Campaign and isPromised),
    )
    received.fold(goals.reached(), (found, m) => found.union(goalsOfReads(w, was, m, s).reached()))
  }
}
