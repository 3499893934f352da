// The rules of one member, as functions: run, seal, apply and undo.
module leader {
  import replica.* from "./replica"

  type Response = { attempt: Attempt, completion: Completion, isDuplicate: bool }

  // A barrier is an entry without effects. When it is applied, every earlier batch is applied or
  // lost. A leader that ran calls before that would mostly make batches that are skipped.
  type Content = Barrier | Effects(Batch)
  type Proposal = { name: Name, content: Content }
  type Phase = Follower | NeedsBarrier | AwaitsBarrier(Name) | Running

  // The batch that the leader is filling, and the responses that wait for it.
  type OpenBatch = { effects: List[Effect], acknowledged: str -> int, held: List[Response] }

  type Member = {
    committed: Replica,
    applied: int,              // the number of log entries that it has applied
    phase: Phase,
    term: int,                 // the latest term in which it was elected
    counter: int,              // the number of its proposals in this term
    queue: List[Attempt],      // attempts that wait for a barrier
    open: OpenBatch,
    inFlight: List[Batch],     // the sealed batches on which the next call runs
    // Its proposals without a result, and the responses that wait for each. An undo keeps them.
    awaited: Set[{ name: Name, held: List[Response] }],
    // The outputs of the current step.
    released: List[Response],
    proposed: List[Proposal],
  }

  pure val MAX_IN_FLIGHT = 2
  pure val NOTHING: OpenBatch = { effects: [], acknowledged: EMPTY.acknowledged, held: [] }

  pure def started(committed: Replica, applied: int): Member = {
    committed: committed, applied: applied, phase: Follower, term: 0, counter: 0,
    queue: [], open: NOTHING, inFlight: [], awaited: Set(), released: [], proposed: [],
  }

  pure def mapList(list: List[a], f: a => b): List[b] =
    list.foldl([], (results, each) => results.append(f(each)))

  pure def effectsOf(state: Replica, call: Call): Set[Effect] =
    state.kept.filter(effect => effect.attempt.call == call)

  // The state that commands see: the committed state with all pending writes.
  pure def ahead(m: Member): Replica =
    val sealed = m.inFlight.foldl(m.committed, applyBatch)
    m.open.effects.foldl(sealed, applyEffect).acknowledge(m.open.acknowledged)

  // The state that queries see. Pending writes may still be lost.
  pure def query(m: Member): Values = m.committed.values

  // Every response waits for the open batch. Even a rejection or a repeated response may rest on a
  // pending write that is lost.
  pure def hold(m: Member, response: Response): Member =
    { ...m, open: { ...m.open, held: m.open.held.append(response) } }

  // Rule 1, run: a call runs on top of the pending writes, unless it has run before.
  pure def runCall(before: Member, attempt: Attempt): Member =
    val call = attempt.call
    val numbers = before.open.acknowledged.setBy(call.session, n => larger(n, attempt.acknowledged))
    val m = { ...before, open: { ...before.open, acknowledged: numbers } }
    val state = m.ahead()
    val earlier = state.effectsOf(call)
    // The completion of an acknowledged call is no longer kept, so a late duplicate would run
    // again.
    if (call.number < state.acknowledged.get(call.session))
      m.hold({ attempt: attempt, completion: Forgotten, isDuplicate: false })
    else if (earlier != Set())
      m.hold({ attempt: attempt, completion: earlier.getOnlyElement().completion,
        isDuplicate: true })
    else
      val result = execute(state.values, call.command)
      val revision = if (result.writes == Map()) state.revision else state.revision + 1
      val effect =
        { attempt: attempt, completion: result.completion, writes: result.writes,
          revision: revision }
      val filled = { ...m, open: { ...m.open, effects: m.open.effects.append(effect) } }
      filled.hold({ attempt: attempt, completion: result.completion, isDuplicate: false })

  // A name is never used again. With a mere count of applied batches, a batch that timed out could
  // commit in place of its replacement.
  pure def nextName(m: Member): Name = { term: m.term, counter: m.counter + 1 }

  pure def propose(m: Member, proposal: Proposal, held: List[Response]): Member = {
    ...m,
    counter: m.counter + 1,
    awaited: m.awaited.union(Set({ name: proposal.name, held: held })),
    proposed: m.proposed.append(proposal),
  }

  // Rule 2, seal: the open batch gets its name and that of its predecessor, and is proposed.
  pure def seal(m: Member): Member =
    if (m.open.held == [] or m.inFlight.length() == MAX_IN_FLIGHT) m
    else
      val batch = {
        name: m.nextName(),
        predecessor: m.inFlight.foldl(m.committed.lastBatch, (_, sent) => sent.name),
        effects: m.open.effects,
        acknowledged: m.open.acknowledged,
      }
      val sealed = { ...m, open: NOTHING, inFlight: m.inFlight.append(batch) }
      sealed.propose({ name: batch.name, content: Effects(batch) }, m.open.held)

  pure def turn(m: Member): Member =
    if (m.phase == Running) m.queue.foldl({ ...m, queue: [] }, runCall).seal()
    else if (m.phase == NeedsBarrier)
      val name = m.nextName()
      { ...m, phase: AwaitsBarrier(name) }.propose({ name: name, content: Barrier }, [])
    else m

  // Rule 4, undo: drops all pending writes. The calls of the open batch were never proposed, so
  // they run again. The callers of a sealed batch go on waiting, because it may still commit.
  pure def dropPending(m: Member): Member =
    // A repeated response includes the log position of the first response. The member learns that
    // position only while the first response is pending, so it now lacks it.
    pure def afterUndo(response) =
      val isFirstPending =
        response.isDuplicate and m.committed.effectsOf(response.attempt.call) == Set()
      if (isFirstPending) { ...response, completion: Unknown } else response
    {
      ...m,
      phase: NeedsBarrier,
      queue: m.open.held.mapList(response => response.attempt),
      open: NOTHING,
      inFlight: [],
      awaited: m.awaited.map(sent => { ...sent, held: sent.held.mapList(afterUndo) }),
    }

  pure def undo(m: Member): Member = if (m.phase == Running) m.dropPending().turn() else m

  // Ends the wait for a proposal, and releases its responses, changed by `decide`.
  pure def release(m: Member, name: Name, decide: Response => Response): Member =
    val ended = m.awaited.filter(sent => sent.name == name)
    val responses = ended.fold([], (list, sent) => list.concat(sent.held.mapList(decide)))
    { ...m, awaited: m.awaited.exclude(ended), released: m.released.concat(responses) }

  pure def dropQueue(m: Member): Member =
    val responses = m.queue.mapList(a => { attempt: a, completion: Dropped, isDuplicate: false })
    { ...m, queue: [], released: m.released.concat(responses) }

  // Rule 3, apply: every member applies or skips a committed batch. The leader's pending writes
  // remain valid only if this is the oldest of its batches in flight, and is not skipped.
  pure def onBatch(m: Member, batch: Batch, loggedInTerm: int): Member =
    pure def commit(member) =
      { ...member, committed: m.committed.applyBatch(batch) }
        .release(batch.name, response => response)
    if (not(m.committed.accepts(batch, loggedInTerm)))
      m.undo().release(batch.name, response => { ...response, completion: Dropped })
    else if (m.inFlight != [] and m.inFlight.head().name == batch.name)
      { ...m, inFlight: m.inFlight.tail() }.commit().turn()
    else m.undo().commit()

  pure def onBarrier(m: Member, name: Name): Member =
    val ended = m.release(name, response => response)
    if (m.phase == AwaitsBarrier(name)) { ...ended, phase: Running }.turn() else ended

  pure def onEntry(before: Member, proposal: Proposal, term: int): Member =
    val m = { ...before, applied: before.applied + 1 }
    match proposal.content {
      | Barrier => m.onBarrier(proposal.name)
      | Effects(batch) => m.onBatch(batch, term)
    }

  pure def onAttempt(m: Member, attempt: Attempt): Member =
    val queued = { ...m, queue: m.queue.append(attempt) }
    if (m.phase == Follower) queued.dropQueue() else queued.turn()

  // A rejected proposal never commits. After a timeout, it still may.
  pure def onProposalFailed(m: Member, name: Name, isRejected: bool): Member =
    val completion = if (isRejected) Dropped else Unknown
    val failed = m.release(name, response => { ...response, completion: completion })
    // The next attempt that arrives causes another barrier.
    if (m.phase == AwaitsBarrier(name)) { ...failed, phase: NeedsBarrier }.dropQueue()
    // Without this undo, the leader would build on a batch that may never commit.
    else if (m.inFlight.select(batch => batch.name == name) != []) failed.undo()
    else failed

  pure def becomeFollower(m: Member): Member =
    val undone = if (m.phase == Running) m.dropPending() else m
    { ...undone, phase: Follower }.dropQueue()

  pure def becomeLeader(m: Member, term: int): Member =
    { ...m.becomeFollower(), phase: NeedsBarrier, term: term, counter: 0 }.turn()
}
