- reason: >-
    If nothing is awaited, the wait is negative. The leader's own wait never is, so this cause is
    never used.
  mutants:
    - 'return { cause: awaited ?? ⟦"heartbeats" → ""⟧, ms: this.#sample.waitedMs - allowedMs };'
