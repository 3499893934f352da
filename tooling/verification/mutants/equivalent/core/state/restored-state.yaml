- reason: >-
    An earlier line has thrown if this object is missing: the check of `hardState.term` or of
    `log.base.index`. The `?.` serves the compiler.
  mutants:
    - "if (⟦hardState?.votedFor → hardState.votedFor⟧ !== undefined && !isId(hardState.votedFor)) {"
    - 'checkWholeNumber("log.base.term", ⟦log?.base?.term → log?.base.term⟧);'
    - 'checkWholeNumber("log.base.term", ⟦log?.base → log.base⟧?.term);'
    - 'checkWholeNumber("log.lastIndex", ⟦log?.lastIndex → log.lastIndex⟧);'
    - 'checkList("log.termRuns", ⟦log?.termRuns → log.termRuns⟧, ["firstIndex", "term"]);'
