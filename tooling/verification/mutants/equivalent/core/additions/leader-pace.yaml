- reason: With fixed timing a leader is never idle, so the time of its last work is never read.
  mutants:
    - "if (⟦!server.options.timing.adaptive → false⟧) return;"
