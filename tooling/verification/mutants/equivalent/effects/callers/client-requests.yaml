- reason: >-
    A request about a session has no `isBundle`, so `callsIn` returns 1, which is also the default
    of `calls`. The condition narrows the type.
  mutants:
    - 'if (⟦request.type === "call" → true⟧) caller.calls = callsIn(request);'
