- reason: >-
    `replies` is made by mapping `submissions`, so each position has a submission.
  mutants:
    - "if (reply instanceof QuorateError) ⟦submissions[position]?.onFailure → submissions[position].onFailure⟧(reply);"
    - "else ⟦submissions[position]?.onResult → submissions[position].onResult⟧(reply);"
- reason: >-
    `Map.groupBy` makes no empty group, and each round of the loop ends by adding a submission. So
    the last message is never empty.
  mutants:
    - "if (⟦message.length > 0 → true⟧) yield message;"
    - "if (⟦message.length > 0 → message.length >= 0⟧) yield message;"
- reason: >-
    `decodeResult` throws only a `QuorateError`, which `failureOf` returns unchanged.
  mutants:
    - 'return failureOf(error, ⟦"QUORATE_INTERNAL" → ""⟧);'
