// Leader election (thesis 3.4), including pre-vote (9.6), leader leases (4.2.3) and leadership
// transfer (3.10).
module election {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  /// A removed server can still campaign, because the cluster might need it until the removal is
  /// committed (thesis 4.2.2).
  pure def mayCampaign(s: Server): bool = and {
    s.role != Leader,
    s.configurationsInUse().exists(c => s.isVotingDisk(c)),
    not(s.lacksPermission()),
    not(s.isReplaced()),
  }

  pure def askVoters(s: Server, request: Body): Server =
    { ...s, leader: NOBODY, votes: Map(s.id -> s.incarnation) }
      .sendToAll(s.log.configuration().allVoters(), request)

  /// Starts a pre-vote, which asks whether the server could win without changing anyone's term
  /// (thesis 9.6).
  pure def campaign(s: Server): Server =
    if (s.mayCampaign()) { ...s, role: PreCandidate }.askVoters(PreVoteRequest(s.log.lastId()))
    else s

  pure def startElection(s: Server, isTransfer: bool): Server =
    {
      ...s,
      role: Candidate, term: s.term + 1, preVotes: s.votes,
      votedFor: s.id, votedForDisk: s.incarnation,
    }.askVoters(VoteRequest({ last: s.log.lastId(), isTransfer: isTransfer }))

  /// The election restriction: a candidate's log must be at least as up to date as the voter's
  /// (thesis 3.6.1).
  pure def isUpToDate(candidate: EntryId, voter: EntryId): bool =
    candidate.term > voter.term or (candidate.term == voter.term and candidate.index >= voter.index)

  pure def canVoteFor(s: Server, candidate: Id, term: int, last: EntryId): bool = and {
    term > s.term or (term == s.term and Set(NOBODY, candidate).contains(s.votedFor)),
    last.isUpToDate(s.log.lastId()),
  }

  pure def onPreVoteRequest(s: Server, m: Message, last: EntryId, now: int): Server = {
    val granted = not(s.hearsLeader(now)) and s.canVoteFor(m.sender, m.term + 1, last)
    s.send(m.sender, PreVoteResponse({ campaignTerm: m.term + 1, granted: granted }))
  }

  pure def onVoteRequest(
    s: Server, m: Message, last: EntryId, isTransfer: bool, now: int
  ): Server = {
    pure def response(granted) = VoteResponse({ granted: granted, candidateDisk: m.incarnation })
    // A server that's hearing from a leader doesn't grant its vote or update its term (thesis
    // 4.2.3).
    if (s.hearsLeader(now) and not(isTransfer)) s.send(m.sender, response(false))
    else {
      val voter = s.adoptTerm(m.term)
      val granted = voter.canVoteFor(m.sender, m.term, last) and not(voter.hasVotedForOtherDisk(m))
      val voted =
        if (granted) { ...voter, votedFor: m.sender, votedForDisk: m.incarnation } else voter
      voted.send(m.sender, response(granted))
    }
  }

  /// Only the most recent response from each voter counts.
  pure def countVote(s: Server, m: Message, granted: bool): Server =
    if (not(s.isFromCountedDisk(m))) s
    else if (granted) { ...s, votes: s.votes.put(m.sender, m.incarnation) }
    else { ...s, votes: s.votes.keys().exclude(Set(m.sender)).mapBy(id => s.votes.get(id)) }

  pure def onPreVoteResponse(s: Server, m: Message, campaignTerm: int, granted: bool): Server =
    if (not(granted) and m.term > s.term) s.adoptTerm(m.term)
    else if (s.role == PreCandidate and campaignTerm == s.term + 1) s.countVote(m, granted)
    else s

  /// Ignore votes cast for an earlier incarnation of this server, which might already have won the
  /// term with them.
  pure def onVoteResponse(s: Server, m: Message, granted: bool, candidateDisk: int): Server =
    if (s.role != Candidate or m.term != s.term) s
    else if (candidateDisk != s.incarnation or s.isFromLaterDisk(m)) s
    else s.countVote(m, granted)

  /// A new leader immediately starts a heartbeat round. This model treats those messages as lost.
  pure def becomeLeader(s: Server, now: int): Server = {
    ...s.appendEntry(s.firstEntryOfTerm()),
    role: Leader, peers: IDS.mapBy(_ => NO_PROGRESS), rounds: [now],
  }

  /// A candidate can't count its own vote until that vote is on disk (thesis 3.8).
  pure def tally(s: Server, now: int): Server =
    if (s.role == PreCandidate and s.isElectedBy(s.votes.keys())) s.startElection(false)
    else if (s.role == Candidate and s.disk.term == s.term and s.isElectedBy(s.votes.keys()))
      s.becomeLeader(now)
    else s

  /// Leadership can only be transferred to a voter that has the leader's entire log (thesis 3.10).
  pure def mayHandOver(s: Server, target: Id): bool = and {
    s.role == Leader,
    not(s.hasHandedOver),
    s.log.configuration().voters.exclude(Set(s.id)).contains(target),
    s.peers.get(target).matchIndex == s.log.length(),
  }

  pure def handOver(s: Server, target: Id): Server =
    { ...s, hasHandedOver: true }.send(target, TimeoutNow)

  pure def onTimeoutNow(s: Server, m: Message): Server =
    if (m.term == s.term and s.mayCampaign()) s.startElection(true) else s
}
