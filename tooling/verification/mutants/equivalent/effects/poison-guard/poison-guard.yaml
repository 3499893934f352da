- reason: The verdict on a call without a start uses neither value. The conditions only save time.
  mutants:
    - "const hasTimedOut = ⟦started !== undefined → true⟧ && this.#timedOut.has(request);"
    - "const ledMs = ⟦started === undefined → false⟧ ? 0 : this.#clock.now() - this.#electedAtMs;"
