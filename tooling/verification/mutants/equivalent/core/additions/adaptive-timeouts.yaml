- reason: >-
    A string has no `endedAt`, so it is never among the recent delays, and only those are used.
  mutants:
    - '#delays: readonly Delay[] = ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    The first message of a leader clears both flags. Before it, the server follows nobody and the
    announced time is 0, so neither flag changes a result.
  mutants:
    - "#isDisconnected = ⟦false → true⟧;"
    - "#hasResumed = ⟦false → true⟧;"
- reason: The term only decides whether `onDelay` is called, which does nothing with fixed timing.
  mutants:
    - "if (⟦adaptive → true⟧) this.#contactTerm = term;"
- reason: A shortcut. With fewer than two delays there is no second one, and the result is 0 too.
  mutants:
    - "if (⟦this.#delays.length < 2 → false⟧) return 0;"
- reason: >-
    A contact with a leader starts the timer, so without a deadline the next comparison returns too.
    This one serves the compiler.
  mutants:
    - "if (⟦electionDeadline === undefined → false⟧ || electionTimerStarted !== leaderContactAt) return;"
- reason: >-
    Only a follower with a leader gets here, and the leader's message has started its timer. So this
    text is never shown.
  mutants:
    - 'required(server.electionDeadline, ⟦"the follower''s election deadline" → ""⟧) + changeMs;'
