- reason: >-
    A string in the list has no `mayHaveEffect` and equals no attempt, so it counts in no search or
    sum. Each new attempt is added after it.
  mutants:
    - '#attempts: readonly Attempt[] = ⟦[] → ["Stryker was here"]⟧;'
    - 'this.#attempts = ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    The change only keeps attempts in the list that have ended without an effect, which costs
    memory. Such an attempt reports nothing further, is not the last, and counts in neither
    `outcome`, `isRetry` nor `lostAttempts`.
  mutants:
    - "const relevant = ⟦this.#attempts.filter((each) => each.mayHaveEffect || !each.isAnswered… → this.#attempts⟧;"
    - "const relevant = this.#attempts.filter((each) => ⟦each.mayHaveEffect || !each.isAnswered → true⟧);"
    - "this.isAnswered = ⟦true → false⟧;"
- reason: >-
    For an empty `relevant`, both branches make a list with only the new attempt.
  mutants:
    - "this.#attempts = ⟦relevant.length === 0 → false⟧ ? [attempt] : [...relevant, attempt];"
- reason: >-
    A call gets its number after its session, and loses both together.
  mutants:
    - "if (this.numbered !== undefined) ⟦this.session?.settle → this.session.settle⟧(this.numbered.sequence);"
- reason: >-
    Only the signal calls `handleEvent`, so there is a signal.
  mutants:
    - "this.reject(aborted(⟦this.#signal?.reason → this.#signal.reason⟧, this.outcome));"
