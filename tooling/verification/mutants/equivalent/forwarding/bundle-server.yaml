- reason: >-
    This is the outcome of an abort, and the call has no signal.
  mutants:
    - 'const caller = new Waiting<Proposed<Result>>(nowMs, { timeoutMs }, ⟦"unknown" → ""⟧);'
- reason: >-
    A proposal is rejected only with a `QuorateError`, which `failureOf` returns unchanged.
  mutants:
    - 'return fieldsOf(failureOf(error, ⟦"QUORATE_INTERNAL" → ""⟧));'
