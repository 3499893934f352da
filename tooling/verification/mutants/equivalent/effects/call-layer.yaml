- reason: >-
    This is the last case of the switch, so it ends there with or without `break`.
  mutants:
    - "⟦case undefined: break; → case undefined:⟧"
- reason: >-
    `pending` comes from `leader?.pendingBatch`, so there is a leader in the branch that has a
    pending batch.
  mutants:
    - "⟦leader?.onConfirmed → leader.onConfirmed⟧(batch.name);"
