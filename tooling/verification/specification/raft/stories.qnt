// Stories are scripted runs that reach rare states. Each one starts from a new cluster and is built
// from the helpers in plans.qnt.
module stories {
  import state.* from "./state"
  import membership.* from "./membership"
  import cluster.* from "./cluster"
  import plans.* from "./plans"

  pure val AB = Set("a", "b")
  pure val AC = Set("a", "c")
  pure val AD = Set("a", "d")
  pure val BC = Set("b", "c")
  pure val BOOTSTRAPPED = lead("a", INITIAL_VOTERS)

  pure def deliver(sender: Id, receiver: Id): Cue = Deliver((sender, receiver))
  pure def feed(sender: Id, receiver: Id): Cue = Feed((sender, receiver))
  /// Delivers a specific message ahead of any others between the same two servers.
  pure def arrive(sender: Id, disk: int, receiver: Id, term: int, body: Body): Cue = {
    val m = { sender: sender, receiver: receiver, term: term, incarnation: disk, body: body }
    at(receiver, Receive(m))
  }
  pure val PRE_VOTE = PreVoteResponse({ campaignTerm: 1, granted: true })
  pure val VOTE = VoteResponse({ granted: true, candidateDisk: 1 })
  pure val FIRST_REQUEST =
    { sender: "c", receiver: "a", term: 1, incarnation: 1, body: ReadRequest(1) }
  pure def part(peer: Id, prevIndex: int, lastIndex: int): Event =
    Replicate({ peer: peer, prevIndex: prevIndex, lastIndex: lastIndex })
  pure def readmit(id: Id): Event = Reconfigure(Readmit({ id: id, incarnation: 2 }))
  pure def setVoters(ids: Set[Id]): Event = Reconfigure(SetVoters(ids))

  pure val WITH_LEARNER = inTurn([
    BOOTSTRAPPED, act("a", Reconfigure(AddLearner("d")), IDS), beat("a", IDS), spread("a", Set("a", "d")),
  ])

  /// Every initial voter has voted for "a", but the votes haven't been delivered yet.
  pure val FIRST_VOTES = [
    Expire(IDS), at("a", Timeout), deliver("a", "b"), deliver("a", "c"), deliver("b", "a"),
    deliver("c", "a"), at("a", Persist), deliver("a", "b"), deliver("a", "c"), Talk(BC),
  ]

  pure val STORIES: List[(str, List[Cue])] = [
    ("figure 3.7", inTurn([
      BOOTSTRAPPED, act("a", Propose(1), Set("a")), [at("a", Restart)],
      elect("b", BC), [at("b", Restart)],
      elect("a", AC), elect("a", AC), [at("a", part("c", 1, 2)), Talk(AC), at("a", Restart)],
      elect("b", BC), elect("b", BC), [at("b", part("c", 2, 3)), at("b", part("c", 1, 1))],
      [Talk(BC)], spread("b", BC), [at("b", part("a", 1, 1)), Talk(AB)], spread("b", AB),
    ])),
    ("a crash loses a vote", inTurn([
      BOOTSTRAPPED, [at("a", Restart), Expire(IDS), at("a", Timeout), at("b", Timeout)],
      [deliver("a", "c"), deliver("b", "c"), deliver("c", "a"), deliver("c", "b")],
      [at("a", Persist), at("b", Persist), deliver("b", "c"), at("c", Restart), deliver("c", "b")],
      [Expire(IDS), Talk(AC), Talk(INITIAL_VOTERS)],
    ])),
    ("a crash loses the leader's entry", inTurn([
      BOOTSTRAPPED, [at("a", Propose(1)), feed("a", "b"), deliver("a", "b"), at("b", Persist)],
      [deliver("b", "a"), at("a", Restart)], lead("c", AC), spread("c", INITIAL_VOTERS),
      [at("c", part("a", 0, 1)), Talk(AC)],
    ])),
    ("a joint configuration", inTurn([
      WITH_LEARNER, act("a", setVoters(Set("b", "d")), AB), [at("a", setVoters(AB))],
      [at("a", Restart)], elect("b", INITIAL_VOTERS), [deliver("b", "d"), Talk(IDS)],
      [at("b", setVoters(Set("b")))], spread("b", IDS), spread("b", IDS),
      act("b", setVoters(Set("d")), IDS), [Talk(IDS), at("d", Propose(1)), at("d", Persist)],
    ])),
    ("a removed initial voter campaigns", inTurn([
      BOOTSTRAPPED, act("a", setVoters(BC), Set("a")), [at("a", Restart)], lead("a", INITIAL_VOTERS),
    ])),
    ("a server campaigns between its promotion and its removal", inTurn([
      WITH_LEARNER, act("a", setVoters(IDS), IDS), [at("a", HandOver("d")), Talk(IDS)],
      [at("d", setVoters(INITIAL_VOTERS))], spread("d", IDS), act("d", setVoters(INITIAL_VOTERS), Set("d")),
      [at("d", Restart)], lead("d", IDS),
    ])),
    ("a voter loses its disk", inTurn([
      BOOTSTRAPPED, act("a", Propose(1), AB), [at("b", Wipe)], elect("c", BC),
      [at("a", part("b", 0, 1)), Talk(AB)], elect("b", BC),
      act("a", readmit("b"), AB), spread("a", AC), beat("a", INITIAL_VOTERS),
      act("a", setVoters(INITIAL_VOTERS), AB), [at("a", Restart)], lead("b", BC),
    ])),
    ("a readmission precedes the first response", inTurn([
      BOOTSTRAPPED, [at("b", Wipe)], act("a", readmit("b"), AC), spread("a", AB),
    ])),
    ("an old leader fills a new disk", inTurn([
      elect("a", INITIAL_VOTERS), spread("a", AB), act("a", Propose(1), Set("a")),
      lead("b", BC), [at("c", Wipe)], spread("a", AC), beat("b", BC), spread("b", BC),
      spread("a", AC), beat("a", AC),
    ])),
    ("an old leader readmits a new disk", inTurn([
      BOOTSTRAPPED, lead("b", BC), act("b", Propose(1), BC), act("b", Propose(2), BC),
      [at("c", Wipe)], act("a", readmit("c"), AC), beat("b", BC),
    ])),
    ("an old leader readmits the new leader", inTurn([
      BOOTSTRAPPED, elect("c", BC), [at("c", Wipe)], act("a", readmit("c"), AC),
      [at("a", Restart), at("c", Restart), Talk(AC)], elect("c", INITIAL_VOTERS),
    ])),
    ("a learner loses its disk", inTurn([
      WITH_LEARNER, [at("a", Propose(1)), feed("a", "d"), deliver("a", "d"), at("d", Persist)],
      [at("d", Wipe), at("a", Heartbeat(0)), deliver("a", "d"), Talk(IDS)], spread("a", IDS),
      act("a", setVoters(IDS), IDS),
    ])),
    ("an initial voter loses its disk", inTurn([
      elect("a", INITIAL_VOTERS), spread("a", AB), [at("b", Wipe)], lead("c", BC),
      IDS.inOrder().foldl([], (cues, id) => cues.append(at(id, Permit(false)))),
      [at("a", Wipe)], lead("c", INITIAL_VOTERS),
    ])),
    ("a first campaign loses its permission", [
      Expire(IDS), at("a", Timeout), Talk(AB), at("a", Permit(false)),
    ]),
    ("a voter withdraws its pre-vote", inTurn([
      WITH_LEARNER, act("a", setVoters(IDS), IDS), [Expire(IDS), at("b", Timeout)],
      [deliver("b", "c"), at("b", Timeout), deliver("c", "b"), at("a", Heartbeat(0))],
      [deliver("a", "c"), Talk(BC), Talk(Set("b", "d"))],
    ])),
    ("the first leader loses its disk", inTurn([
      elect("a", INITIAL_VOTERS), [at("a", Wipe)], elect("a", INITIAL_VOTERS), lead("a", INITIAL_VOTERS),
    ])),
    ("votes for a lost disk arrive late", FIRST_VOTES.concat([
      at("a", Wipe), Expire(IDS), at("a", Timeout), deliver("a", "b"), deliver("a", "c"),
      arrive("b", 1, "a", 1, PRE_VOTE), arrive("c", 1, "a", 1, PRE_VOTE),
      at("a", Persist), deliver("b", "a"), deliver("c", "a"),
    ])),
    ("a first election outlasts a commit", inTurn([
      FIRST_VOTES, [at("b", Timeout), deliver("b", "a"), deliver("a", "b"), Talk(BC), Talk(AC)],
      [at("a", Restart)], elect("a", AC), lead("a", AC),
      [at("a", Wipe), Expire(IDS), deliver("b", "a"), at("a", Persist)],
      [arrive("a", 2, "b", 2, VOTE), Talk(AB)],
    ])),
    ("a transfer during a promise", inTurn([
      BOOTSTRAPPED, beat("a", INITIAL_VOTERS), [at("a", HandOver("b")), at("a", Propose(1))],
      [deliver("a", "b"), Talk(BC), at("b", Reconfigure(AddLearner("d")))],
      [feed("b", "c"), deliver("b", "c"), feed("a", "c")],
      [deliver("a", "c")], spread("b", BC), beat("a", AC),
    ])),
    ("advice during a promise", inTurn([
      BOOTSTRAPPED, [Expire(IDS), at("a", Heartbeat(2)), Talk(AC), at("c", Disconnect)],
      [at("c", Campaign), at("a", Wait(2)), at("c", Timeout), Talk(BC), at("a", Wait(2))],
      [at("c", Timeout), Talk(BC)],
    ])),
    ("a new disk reads at an old leader", inTurn([
      BOOTSTRAPPED, lead("b", BC), [at("c", Wipe)], beat("a", AC), readAt("c", AC),
      act("a", readmit("c"), AC), [at("a", Wait(1))], beat("a", AC),
      beat("b", AB), readAt("a", AB), act("b", readmit("c"), INITIAL_VOTERS), readAt("c", INITIAL_VOTERS),
    ])),
    ("a read begins during a request", inTurn([
      BOOTSTRAPPED, [at("c", Read), deliver("c", "a")], act("a", Propose(1), AB), readAt("c", AC),
      readAt("a", AB), lead("b", BC), readAt("a", AC),
    ])),
    ("a copy of a request outlasts a restart", inTurn([
      BOOTSTRAPPED, [at("c", Read), at("a", ReceiveCopy(FIRST_REQUEST)), deliver("a", "c")],
      lead("b", BC), [at("a", Read), at("c", Restart)], beat("b", BC), readAt("c", AC), [Talk(BC)],
    ])),
    ("an old leader promotes a reader", inTurn([
      WITH_LEARNER, lead("b", BC), readAt("d", AD),
      act("a", setVoters(AD), AD), [at("a", Wait(1))], beat("a", AD),
    ])),
    ("a read at a leader without a vote", inTurn([
      WITH_LEARNER, [at("a", setVoters(Set("a", "b", "d")))], readAt("b", AB),
      spread("a", AB), spread("a", AB), act("a", setVoters(Set("b", "d")), Set("a")),
      readAt("b", IDS),
    ])),
    ("reads during a transfer", inTurn([
      BOOTSTRAPPED, act("a", Propose(1), INITIAL_VOTERS), [at("a", HandOver("b"))], readAt("c", AC),
      [deliver("a", "b"), Talk(BC)], beat("b", BC), readAt("c", BC), spread("b", BC),
      [at("c", Read), at("b", Restart), Talk(AB)], lead("b", AB), [deliver("c", "b"), Talk(AB)],
    ])),
  ]
}
