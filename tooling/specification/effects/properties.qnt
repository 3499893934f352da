// The guarantees of the layer. Each one must hold after every step.
module properties {
  import replica.* from "./replica"
  import leader.* from "./leader"
  import cluster.* from "./cluster"

  type Serial = { values: Values, revision: int, outcomes: Set[(Call, Outcome)] }

  // One machine that runs the calls one after the other, with no batches and no faults.
  pure def serialRun(calls: List[Call]): Serial =
    calls.foldl({ values: EMPTY.values, revision: 0, outcomes: Set() }, (state, call) =>
      val result = execute(state.values, call.command)
      {
        values: state.values.overwrite(result.writes),
        revision: if (result.writes == Map()) state.revision else state.revision + 1,
        outcomes: state.outcomes.union(Set((call, result.outcome))),
      })

  pure def isValue(outcome: Outcome): bool = match outcome { | Value(_) => true | _ => false }

  pure def isPrefixOf(first: List[Call], second: List[Call]): bool =
    first.length() <= second.length() and second.slice(0, first.length()) == first

  def everyMember(holds: Member => bool): bool =
    MEMBERS.forall(id => holds(cluster.members.get(id)))

  // The committed state is the result of a serial run of the applied calls.
  val serialState = everyMember(m =>
    val serial = serialRun(m.committed.history)
    m.committed.values == serial.values and m.committed.revision == serial.revision)

  // No call is applied twice.
  val atMostOnce = everyMember(m =>
    val history = m.committed.history
    history.indices().map(i => history[i]).size() == history.length())

  // An answer is released only for an applied call, and is its answer in the serial run.
  val serialAnswers = everyMember(m => m.released.forall(answer =>
    Set(NotLeader, Forgotten, Unknown).contains(answer.outcome)
      or serialRun(m.committed.history).outcomes.contains((answer.attempt.call, answer.outcome))))

  // A call never succeeds after its caller was told that it has no effect.
  val noEffectIsTrue = everyMember(m =>
    serialRun(m.committed.history).outcomes.forall(((call, outcome)) =>
      outcome.isValue() implies not(cluster.withoutEffect.contains(call))))

  // A query sees only the writes of applied calls.
  val noDirtyRead = everyMember(m => m.query() == serialRun(m.committed.history).values)

  // Members apply the same calls in the same order. After the same entries, their states are equal.
  val equalReplicas = everyMember(m => everyMember(other => and {
    m.applied == other.applied implies m.committed == other.committed,
    m.applied < other.applied implies
      m.committed.history.isPrefixOf(other.committed.history),
  }))

  // A leader never waits for a batch whose result Raft has already reported: it would hang.
  val noHopelessWait = MEMBERS.forall(id =>
    cluster.members.get(id).inFlight.select(sent =>
      not(cluster.awaited.contains({ member: id, name: sent.batch.name }))) == [])
}
