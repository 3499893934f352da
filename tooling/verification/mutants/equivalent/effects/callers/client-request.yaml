- reason: >-
    Session requests don't have an `isRetry` field, so the second condition is false for them
    anyway. The first one only narrows the type.
  mutants:
    - 'const isRetry = ⟦this.request.type === "call" → true⟧ && this.request.isRetry === true;'
