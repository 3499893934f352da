- reason: >-
    For the index of the base, `lastPositionAtMost` returns the base, so both branches agree.
  mutants:
    - "const isBehindLog = ⟦index < server.log.base.index → index <= server.log.base.index⟧;"
