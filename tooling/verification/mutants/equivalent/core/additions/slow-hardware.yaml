- reason: Both ways to cast a vote restart the election timer. The check is for the compiler.
  mutants:
    - "if (⟦server.electionDeadline !== undefined → true⟧) server.electionDeadline += writeMs;"
