// The four rules that each member follows (run, seal, apply and undo), written as pure functions.
module leader {
  import replica.* from "./replica"

  type Response = { attempt: Attempt, completion: Completion, isDuplicate: bool }

  // A barrier is a no-op entry. Once it's applied, every earlier batch has either been applied or
  // lost. If the leader ran calls before then, most of the resulting batches would be skipped.
  type Content = Barrier | Effects(Batch)
  type Proposal = { name: Name, content: Content }
  type Phase = Follower | NeedsBarrier | AwaitsBarrier(Name) | Running

  // The batch that the leader is currently filling, and the responses that are waiting for it.
  type OpenBatch = { effects: List[Effect], acknowledged: str -> int, held: List[Response] }

  type Member = {
    committed: Replica,
    applied: int,              // the number of log entries applied so far
    phase: Phase,
    term: int,                 // the last term in which this member was elected
    counter: int,              // the number of proposals made in that term
    queue: List[Attempt],      // attempts waiting for a barrier to be applied
    open: OpenBatch,
    inFlight: List[Batch],     // sealed batches that the next call will build on
    // Unresolved proposals and the responses waiting for each one. These survive an undo.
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

  // Commands see the committed state with all pending writes applied on top.
  pure def ahead(m: Member): Replica =
    val sealed = m.inFlight.foldl(m.committed, applyBatch)
    m.open.effects.foldl(sealed, applyEffect).acknowledge(m.open.acknowledged)

  // Queries only see committed state, because pending writes could still be lost.
  pure def query(m: Member): Values = m.committed.values

  // Holds a response until the open batch is resolved. Even rejections and responses to duplicates
  // have to wait, because they might depend on a pending write that ends up being lost.
  pure def hold(m: Member, response: Response): Member =
    { ...m, open: { ...m.open, held: m.open.held.append(response) } }

  // Rule 1 (run): execute the call on top of the pending writes, unless it has already run.
  pure def runCall(before: Member, attempt: Attempt): Member =
    val call = attempt.call
    val numbers = before.open.acknowledged.setBy(call.session, n => larger(n, attempt.acknowledged))
    val m = { ...before, open: { ...before.open, acknowledged: numbers } }
    val state = m.ahead()
    val earlier = state.effectsOf(call)
    // We no longer have the result of an acknowledged call, so without this check a delayed
    // duplicate would run a second time.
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

  // Batch names are never reused. If we simply counted applied batches, a batch that had timed out
  // could commit in place of its replacement.
  pure def nextName(m: Member): Name = { term: m.term, counter: m.counter + 1 }

  pure def propose(m: Member, proposal: Proposal, held: List[Response]): Member = {
    ...m,
    counter: m.counter + 1,
    awaited: m.awaited.union(Set({ name: proposal.name, held: held })),
    proposed: m.proposed.append(proposal),
  }

  // Rule 2 (seal): name the open batch, record its predecessor, and propose it.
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

  // Rule 4 (undo): discard all pending writes. Calls in the open batch were never proposed, so they
  // can safely run again. Calls in sealed batches keep waiting, because those batches could still
  // commit.
  pure def dropPending(m: Member): Member =
    // The response to a duplicate includes the log position of the original. The member can only
    // learn that position while the original is pending, so after an undo the outcome is unknown.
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

  // Stops waiting for a proposal and releases its responses, passing each one through `decide`.
  pure def release(m: Member, name: Name, decide: Response => Response): Member =
    val ended = m.awaited.filter(sent => sent.name == name)
    val responses = ended.fold([], (list, sent) => list.concat(sent.held.mapList(decide)))
    { ...m, awaited: m.awaited.exclude(ended), released: m.released.concat(responses) }

  pure def dropQueue(m: Member): Member =
    val responses = m.queue.mapList(a => { attempt: a, completion: Dropped, isDuplicate: false })
    { ...m, queue: [], released: m.released.concat(responses) }

  // Rule 3 (apply): every member either applies or skips each committed batch. The leader can only
  // keep its pending writes if the batch is applied and was the oldest one it had in flight.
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

  // A rejected proposal will never commit, but one that timed out still might.
  pure def onProposalFailed(m: Member, name: Name, isRejected: bool): Member =
    val completion = if (isRejected) Dropped else Unknown
    val failed = m.release(name, response => { ...response, completion: completion })
    // The next incoming attempt will trigger a new barrier.
    if (m.phase == AwaitsBarrier(name)) { ...failed, phase: NeedsBarrier }.dropQueue()
    // Undo here, or the leader would keep building on a batch that might never commit.
    else if (m.inFlight.select(batch => batch.name == name) != []) failed.undo()
    else failed

  pure def becomeFollower(m: Member): Member =
    val undone = if (m.phase == Running) m.dropPending() else m
    { ...undone, phase: Follower }.dropQueue()

  pure def becomeLeader(m: Member, term: int): Member =
    { ...m.becomeFollower(), phase: NeedsBarrier, term: term, counter: 0 }.turn()
}
