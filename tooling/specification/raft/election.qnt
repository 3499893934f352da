// Elections (thesis 3.4), with pre-votes (9.6), leader leases (4.2.3) and transfers (3.10).
module election {
  import state.* from "./state"
  import quorum.* from "./quorum"
  import additions.* from "./additions"

  /// Thesis 4.2.2: a removed server may be needed until its removal is committed.
  pure def mayCampaign(s: Server): bool = and {
    s.role != Leader,
    s.log.configuration().allVoters().union(s.committedConfiguration().allVoters()).contains(s.id),
    s.log != [] or s.mayForm,
    not(s.isReplaced()),
  }

  pure def askVoters(s: Server, request: Body): Server = {
    val others = s.log.configuration().allVoters().exclude(Set(s.id))
    others.fold({ ...s, votes: Map(s.id -> s.incarnation) }, (t, id) => t.send(id, request))
  }

  /// Thesis 9.6: a server first asks whether it could win, and changes no term.
  pure def onElectionTimeout(s: Server): Server =
    { ...s, role: PreCandidate }.askVoters(PreVoteRequest(s.log.lastId()))

  pure def startElection(s: Server, isTransfer: bool): Server =
    { ...s, role: Candidate, term: s.term + 1, votedFor: s.id }
      .askVoters(VoteRequest({ last: s.log.lastId(), isTransfer: isTransfer }))

  /// Thesis 3.6.1: the election restriction.
  pure def isUpToDate(candidate: EntryId, voter: EntryId): bool =
    candidate.term > voter.term or (candidate.term == voter.term and candidate.index >= voter.index)

  pure def onPreVoteRequest(s: Server, m: Message, last: EntryId, now: int): Server = {
    val granted = m.term >= s.term and not(s.hearsLeader(now)) and last.isUpToDate(s.log.lastId())
    s.send(m.sender, PreVoteResponse({ campaignTerm: m.term + 1, granted: granted }))
  }

  pure def onVoteRequest(s: Server, m: Message, last: EntryId, isTransfer: bool, now: int): Server =
    // Thesis 4.2.3: a server that hears a leader neither adopts the term nor votes.
    if (s.hearsLeader(now) and not(isTransfer)) s.send(m.sender, VoteResponse(false))
    else {
      val voter = s.adoptTerm(m.term)
      val granted = and {
        m.term == voter.term,
        voter.votedFor == NOBODY or voter.votedFor == m.sender,
        last.isUpToDate(voter.log.lastId()),
      }
      val voted = if (granted) { ...voter, votedFor: m.sender } else voter
      voted.send(m.sender, VoteResponse(granted))
    }

  pure def countVote(s: Server, m: Message): Server =
    { ...s, votes: s.votes.put(m.sender, m.incarnation) }

  pure def onPreVoteResponse(s: Server, m: Message, campaignTerm: int, granted: bool): Server =
    if (granted and s.role == PreCandidate and campaignTerm == s.term + 1) s.countVote(m) else s

  pure def onVoteResponse(s: Server, m: Message, granted: bool): Server =
    if (granted and s.role == Candidate and m.term == s.term) s.countVote(m) else s

  pure def becomeLeader(s: Server): Server =
    { ...s.appendEntry(s.firstEntryOfTerm()), role: Leader, peers: IDS.mapBy(_ => NO_PROGRESS) }

  /// A candidate's own vote counts only when it is durable (thesis 3.8).
  pure def tally(s: Server): Server =
    if (s.role == PreCandidate and s.isElectedBy(s.votes.keys())) s.startElection(false)
    else if (s.role == Candidate and s.disk.term == s.term and s.isElectedBy(s.votes.keys()))
      s.becomeLeader()
    else s

  /// Thesis 3.10: the target of a transfer has the whole log.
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
