- reason: >-
    `replies` is built by mapping over `submissions`, so every position has a submission. The check
    only narrows the type.
  mutants:
    - "if (⟦submission === undefined → false⟧) continue;"
- reason: >-
    `decodeResult` throws only a `QuorateError`, which `failureOf` returns unchanged.
  mutants:
    - 'return failureOf(error, ⟦"QUORATE_INTERNAL" → ""⟧);'
