// The guarantees of the layer. Each one must hold after every step.
module properties {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"

  type Serial = { values: Values, revision: int, completions: Set[(Call, Completion)] }

  // One machine that runs a member's applied calls in order, with no batches and no faults.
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

  // The committed state is the result of a serial run of the applied calls.
  val serialState = everyMember(m =>
    val serial = m.serialRun()
    m.committed.values == serial.values and m.committed.revision == serial.revision)

  // No call is applied twice.
  val atMostOnce = everyMember(m =>
    val history = m.committed.history
    history.indices().map(i => history[i].call).size() == history.length())

  // A response is released only for an applied call, and is its result in the serial run.
  val serialResults = everyMember(m => setOf(m.released).forall(response =>
    Set(Dropped, Forgotten, Unknown).contains(response.completion)
      or m.serialRun().completions.contains((response.attempt.call, response.completion))))

  // A rejected call never succeeds, and a dropped attempt is never applied.
  val noEffectIsTrue = everyMember(m => and {
    m.serialRun().completions.forall(((call, completion)) =>
      completion.isValue() implies not(cluster.rejectedCalls.contains(call))),
    m.committed.history.select(attempt => cluster.droppedAttempts.contains(attempt.id)) == [],
  })

  // A query sees only the writes of applied calls.
  val noDirtyRead = everyMember(m => m.query() == m.serialRun().values)

  // Members apply the same calls in the same order. After the same entries, their states are equal.
  val equalReplicas = everyMember(m => everyMember(other => and {
    m.applied == other.applied implies m.committed == other.committed,
    m.applied < other.applied implies m.committed.history.isPrefixOf(other.committed.history),
  }))

  // A leader never builds on a batch whose result Raft has already reported. It could hang.
  val noHopelessWait = everyMember(m =>
    m.inFlight.select(batch => not(m.awaited.exists(sent => sent.name == batch.name))) == [])
}
