- reason: >-
    `upTo` never exceeds the log, so its term is unknown only below the base, where the second
    condition holds too. The comparison serves the compiler.
  mutants:
    - "if (⟦term === undefined → false⟧ || upTo <= server.log.base.index) return server.log.base;"
