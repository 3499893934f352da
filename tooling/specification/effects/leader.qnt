// The rules of one member, as functions: run, seal, apply and undo.
module leader {
  import replica.* from "./replica"

  // One arrival of a call at a member. A repeated call is a new attempt.
  type Attempt = { id: int, call: Call }
  type Answer = { attempt: Attempt, outcome: Outcome }

  // Effects that are not committed yet, and the answers that wait for them.
  type Pending = { effects: List[Effect], held: Set[Answer] }

  type Role = Follower | Elected | Leading // `Elected` until the term's first entry is applied

  type Member = {
    committed: Replica,
    applied: int,                  // the number of log entries that it has applied
    role: Role,
    term: int,                     // the latest term in which it was elected
    counter: int,                  // the number of batches that it has sealed in this term
    queue: List[Attempt],          // attempts that wait for the term's first entry
    open: Pending,                 // the batch that it is filling
    inFlight: List[{ batch: Batch, held: Set[Answer] }],
    // The outputs of the current step.
    released: Set[Answer],
    proposed: List[Batch],
  }

  pure val MAX_IN_FLIGHT = 2
  pure val NOTHING: Pending = { effects: [], held: Set() }

  pure def started(committed: Replica, applied: int): Member = {
    committed: committed, applied: applied, role: Follower, term: 0, counter: 0,
    queue: [], open: NOTHING, inFlight: [], released: Set(), proposed: [],
  }

  pure def release(m: Member, answers: Set[Answer]): Member =
    { ...m, released: m.released.union(answers) }

  // The state that commands see: the committed state with all pending writes.
  pure def ahead(m: Member): Replica =
    val sealed = m.inFlight.foldl(m.committed, (state, sent) => state.applyBatch(sent.batch))
    m.open.effects.foldl(sealed, applyEffect)

  // The state that queries see. Pending writes may still be lost.
  pure def query(m: Member): Values = m.committed.values

  // Holds an answer until the batch with the effect of its call is applied.
  pure def hold(m: Member, attempt: Attempt, effect: Effect): Member =
    val answer = Set({ attempt: attempt, outcome: effect.outcome })
    pure def heldWith(held, effects) =
      if (effects.select(e => e == effect) != []) held.union(answer) else held
    {
      ...m,
      open: { ...m.open, held: m.open.held.heldWith(m.open.effects) },
      inFlight: m.inFlight.foldl([], (list, sent) =>
        list.append({ ...sent, held: sent.held.heldWith(sent.batch.effects) })),
    }

  // Rule 1, run: a call runs on top of the pending writes, unless it has run before.
  pure def runCall(m: Member, attempt: Attempt): Member =
    val call = attempt.call
    val state = m.ahead()
    val earlier = state.kept.filter(e => e.call.isSameCall(call))
    pure def answerNow(outcome) = m.release(Set({ attempt: attempt, outcome: outcome }))
    // The outcome of an acknowledged call is no longer kept, so a late duplicate would run again.
    if (call.number < state.acknowledged.get(call.session)) answerNow(Forgotten)
    else if (earlier != Set())
      val effect = earlier.getOnlyElement()
      if (m.committed.kept.contains(effect)) answerNow(effect.outcome) else m.hold(attempt, effect)
    else
      val result = execute(state.values, call.command)
      val revision = if (result.writes == Map()) state.revision else state.revision + 1
      val effect =
        { call: call, outcome: result.outcome, writes: result.writes, revision: revision }
      val filled = { ...m, open: { ...m.open, effects: m.open.effects.append(effect) } }
      // A refusal or an error waits too, because it may rest on a write that is lost.
      filled.hold(attempt, effect)

  // Rule 2, seal: the open batch gets a name that is never used again, and is proposed.
  pure def seal(m: Member): Member =
    if (m.open.effects == [] or m.inFlight.length() == MAX_IN_FLIGHT) m
    else
      val batch = {
        name: { term: m.term, counter: m.counter + 1 },
        predecessor: m.ahead().lastBatch,
        effects: m.open.effects,
      }
      {
        ...m,
        counter: m.counter + 1,
        open: NOTHING,
        inFlight: m.inFlight.append({ batch: batch, held: m.open.held }),
        proposed: m.proposed.append(batch),
      }

  // Rule 4, undo: drops everything pending. A dropped batch may still commit, so the outcome of
  // its calls is unknown.
  pure def undo(m: Member): Member =
    val held = m.inFlight.foldl(m.open.held, (answers, sent) => answers.union(sent.held))
    { ...m, open: NOTHING, inFlight: [] }.release(held.map(a => { ...a, outcome: Unknown }))

  // Rule 3, apply: every member applies or skips a committed batch. The leader's pending writes
  // remain valid only if this is the oldest of its batches in flight, and is not skipped.
  pure def onBatch(m: Member, batch: Batch, loggedInTerm: int): Member =
    val isAccepted = m.committed.accepts(batch, loggedInTerm)
    val isExpected = m.inFlight != [] and m.inFlight.head().batch.name == batch.name
    val after = if (isAccepted) { ...m, committed: m.committed.applyBatch(batch) } else m
    if (isAccepted and isExpected)
      { ...after, inFlight: m.inFlight.tail() }.release(m.inFlight.head().held).seal()
    else after.undo()

  // After the first entry of its term, a leader has applied all batches of earlier leaders.
  pure def onFirstEntry(m: Member, term: int): Member =
    if (m.role == Elected and m.term == term)
      m.queue.foldl({ ...m, role: Leading, queue: [] }, runCall).seal()
    else m

  pure def onAttempt(m: Member, attempt: Attempt): Member =
    match m.role {
      | Follower => m.release(Set({ attempt: attempt, outcome: NotLeader }))
      | Elected => { ...m, queue: m.queue.append(attempt) }
      | Leading => m.runCall(attempt).seal()
    }

  // Without this undo, the leader would build on a batch that may never commit.
  pure def onProposalFailed(m: Member, name: Name): Member =
    if (m.inFlight.select(sent => sent.batch.name == name) != []) m.undo() else m

  pure def becomeFollower(m: Member): Member =
    val rejected = m.queue.foldl(Set(), (answers, attempt) =>
      answers.union(Set({ attempt: attempt, outcome: NotLeader })))
    { ...m.undo(), role: Follower, queue: [] }.release(rejected)

  pure def becomeLeader(m: Member, term: int): Member =
    { ...m.becomeFollower(), role: Elected, term: term, counter: 0 }
}
