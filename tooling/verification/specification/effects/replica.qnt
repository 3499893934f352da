// The replicated state, and how a member applies a batch to it.
//
// Read the files in this order: replica, leader, cluster, properties, runs.
module replica {
  // The application has counters. Its responses show a wrong order, a lost write and a double run.
  //   Add      adds one, and returns the new value
  //   Take     subtracts one and returns the new value, but rejects if the value is 0
  //   Throw    adds one, and then throws
  //   Missing  is a command that the leader's release does not have
  type Command = Add(str) | Take(str) | Throw(str) | Missing
  type Values = str -> int

  type Completion =
    | Value(int)
    | Rejected | Failed | UnknownCommand // The call has no effect, and never will.
    | Dropped                           // This attempt has no effect. Another attempt may have.
    | Forgotten                         // The caller has acknowledged the number of this call.
    | Unknown                           // This attempt may have taken effect, or may still do so.

  // A session and a number identify a call.
  type Call = { session: str, number: int, command: Command }

  // One arrival of a call at a member. With `acknowledged`, the caller states that it no longer
  // waits for any call of the session with a lower number.
  type Attempt = { id: int, call: Call, acknowledged: int }

  // The result of one run of a call. The real log has only the call's session and number, and not
  // its command. The whole attempt is here for the properties.
  type Effect = { attempt: Attempt, completion: Completion, writes: Values, revision: int }

  type Name = { term: int, counter: int }
  type Batch = { name: Name, predecessor: Name, effects: List[Effect], acknowledged: str -> int }

  type Replica = {
    values: Values,
    revision: int,             // counts the calls that wrote
    lastBatch: Name,
    acknowledged: str -> int,  // for each session
    kept: Set[Effect],         // the completions that a duplicate call may still ask for
    history: List[Attempt],    // all applied runs; only the properties read it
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

  // The user's code. A command that does not succeed writes nothing.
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

  // Copies an effect. No command runs here.
  pure def applyEffect(state: Replica, effect: Effect): Replica = {
    ...state,
    values: state.values.overwrite(effect.writes),
    revision: effect.revision,
    // Rejections and errors are kept too. Otherwise a late duplicate could succeed after the caller
    // was told that the call has no effect.
    kept: state.kept.union(Set(effect)),
    history: state.history.append(effect.attempt),
  }

  // Discards the completions that the callers have acknowledged.
  pure def acknowledge(state: Replica, numbers: str -> int): Replica =
    val highest = SESSIONS.mapBy(s => larger(state.acknowledged.get(s), numbers.get(s)))
    val kept = state.kept.filter(e => e.attempt.call.number >= highest.get(e.attempt.call.session))
    { ...state, acknowledged: highest, kept: kept }

  pure def applyBatch(state: Replica, batch: Batch): Replica =
    val written = batch.effects.foldl(state, applyEffect)
    { ...written.acknowledge(batch.acknowledged), lastBatch: batch.name }

  // A batch was computed on top of its predecessor. After any other batch, its values are wrong.
  // A batch that reached the log in a later term than its own is skipped as well.
  pure def accepts(state: Replica, batch: Batch, loggedInTerm: int): bool =
    batch.predecessor == state.lastBatch and batch.name.term == loggedInTerm
}
