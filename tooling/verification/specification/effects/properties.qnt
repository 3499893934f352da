// The call layer's guarantees. Each of these invariants must hold after every step.
module properties {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"

  type Serial = { values: Values, revision: int, completions: Set[(Call, Completion)] }

  // A reference implementation that runs a member's applied calls one at a time, without any
  // batching or faults.
  pure def serialRun(m: Member): Serial =
    val start = { values: EMPTY.values, revision: 0, completions: Set() }
    m.committed.history.foldl(start, (state, attempt) =>
      val result = execute(state.values, attempt.call.command)
      {
        values: state.values.overwrite(result.writes),
        revision: if (result.writes == Map()) state.revision else state.revision + 1,
        completions: state.completions.union(Set((attempt.call, result.completion))),
      })

  pure def isValue(completion: Completion): bool =
    match completion { | Value(_) => true | _ => false }

  pure def isPrefixOf(first: List[Attempt], second: List[Attempt]): bool =
    first.length() <= second.length() and second.slice(0, first.length()) == first

  def everyMember(holds: Member => bool): bool = MEMBERS.forall(id => holds(member(id)))

  // The committed state matches the result of running the applied calls serially.
  val serialState = everyMember(m =>
    val serial = m.serialRun()
    m.committed.values == serial.values and m.committed.revision == serial.revision)

  // No call is applied more than once.
  val atMostOnce = everyMember(m =>
    val history = m.committed.history
    history.indices().map(i => history[i].call).size() == history.length())

  // A result is only returned once its call has been applied, and it matches the serial run.
  val serialResults = everyMember(m => setOf(m.released).forall(response =>
    Set(Dropped, Forgotten, Unknown).contains(response.completion)
      or m.serialRun().completions.contains((response.attempt.call, response.completion))))

  // A rejected call never succeeds later, and a dropped attempt is never applied.
  val noEffectIsTrue = everyMember(m => and {
    m.serialRun().completions.forall(((call, completion)) =>
      completion.isValue() implies not(cluster.rejectedCalls.contains(call))),
    m.committed.history.select(attempt => cluster.droppedAttempts.contains(attempt.id)) == [],
  })

  // Queries only see writes from calls that have been applied.
  val noDirtyRead = everyMember(m => m.query() == m.serialRun().values)

  // All members apply the same calls in the same order, so members that have applied the same
  // entries have identical state.
  val equalReplicas = everyMember(m => everyMember(other => and {
    m.applied == other.applied implies m.committed == other.committed,
    m.applied < other.applied implies m.committed.history.isPrefixOf(other.committed.history),
  }))

  // A leader never builds on a batch whose outcome Raft has already reported, since it could end up
  // waiting forever.
  val noHopelessWait = everyMember(m =>
    m.inFlight.select(batch => not(m.awaited.exists(sent => sent.name == batch.name))) == [])
}
