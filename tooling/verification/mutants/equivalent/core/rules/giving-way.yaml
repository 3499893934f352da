- reason: A leader only steps down if the other voters can form a majority, so there's a candidate.
  mutants:
    - 'if (⟦candidate !== undefined → true⟧) server.send({ type: "timeoutNow", ...server.headerTo(candidate) });'
