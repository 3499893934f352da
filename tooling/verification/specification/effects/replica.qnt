// Defines the replicated state and how members apply batches to it.
//
// The best order to read these files in is replica, leader, cluster, properties and then runs.
module replica {
  // The example application is a set of counters, so reordered calls, lost writes and double
  // execution all show up in its responses.
  //   Add      increments a counter and returns the new value
  //   Take     decrements a counter and returns the new value, or rejects if it's already 0
  //   Throw    increments a counter and then throws
  //   Missing  is a command that doesn't exist in the leader's version of the application
  type Command = Add(str) | Take(str) | Throw(str) | Missing
  type Values = str -> int

  type Completion =
    | Value(int)
    | Rejected | Failed | UnknownCommand // The call had no effect, and never will.
    | Dropped                           // This attempt had no effect, but another one might have.
    | Forgotten                         // The client has already acknowledged this call.
    | Unknown                           // This attempt might have taken effect, or still could.

  // A call is identified by its session and sequence number.
  type Call = { session: str, number: int, command: Command }

  // A single delivery of a call to a member. `acknowledged` means that the client has stopped
  // waiting for any lower-numbered calls in the session.
  type Attempt = { id: int, call: Call, acknowledged: int }

  // The result of executing a call. The real log only stores the call's session and number, not the
  // command, but we keep the whole attempt so that the invariants can refer to it.
  type Effect = { attempt: Attempt, completion: Completion, writes: Values, revision: int }

  type Name = { term: int, counter: int }
  type Batch = { name: Name, predecessor: Name, effects: List[Effect], acknowledged: str -> int }

  type Replica = {
    values: Values,
    revision: int,             // the number of calls that have written something
    lastBatch: Name,
    acknowledged: str -> int,  // keyed by session
    kept: Set[Effect],         // results that a duplicate call might still need
    history: List[Attempt],    // every applied attempt (only used by the invariants)
  }

  pure val KEYS = Set("x", "y")
  pure val SESSIONS = Set("p", "q")

  pure val EMPTY: Replica = {
    values: KEYS.mapBy(_ => 0),
    revision: 0,
    lastBatch: { term: 0, counter: 0 },
    acknowledged: SESSIONS.mapBy(_ => 1),
    kept: Set(),
    history: [],
  }

  pure def larger(a: int, b: int): int = if (a > b) a else b

  // Stands in for the application's code. A command that fails doesn't write anything.
  pure def execute(values: Values, command: Command): { completion: Completion, writes: Values } =
    pure def write(key, value) = { completion: Value(value), writes: Map(key -> value) }
    pure def reject(completion) = { completion: completion, writes: Map() }
    match command {
      | Add(key) => write(key, values.get(key) + 1)
      | Take(key) => if (values.get(key) > 0) write(key, values.get(key) - 1) else reject(Rejected)
      | Throw(_) => reject(Failed)
      | Missing => reject(UnknownCommand)
    }

  pure def overwrite(values: Values, writes: Values): Values =
    writes.keys().fold(values, (result, key) => result.set(key, writes.get(key)))

  // Applies a recorded effect without re-executing the command.
  pure def applyEffect(state: Replica, effect: Effect): Replica = {
    ...state,
    values: state.values.overwrite(effect.writes),
    revision: effect.revision,
    // Keep rejections and errors too. Otherwise a delayed duplicate could succeed after the client
    // had been told that the call had no effect.
    kept: state.kept.union(Set(effect)),
    history: state.history.append(effect.attempt),
  }

  // Discards the results that clients have acknowledged.
  pure def acknowledge(state: Replica, numbers: str -> int): Replica =
    val highest = SESSIONS.mapBy(s => larger(state.acknowledged.get(s), numbers.get(s)))
    val kept = state.kept.filter(e => e.attempt.call.number >= highest.get(e.attempt.call.session))
    { ...state, acknowledged: highest, kept: kept }

  pure def applyBatch(state: Replica, batch: Batch): Replica =
    val written = batch.effects.foldl(state, applyEffect)
    { ...written.acknowledge(batch.acknowledged), lastBatch: batch.name }

  // A batch's values were computed on top of its predecessor, so they'd be wrong after any other
  // batch. We also skip a batch that was logged in a later term than the one it was created in.
  pure def accepts(state: Replica, batch: Batch, loggedInTerm: int): bool =
    batch.predecessor == state.lastBatch and batch.name.term == loggedInTerm
}
