- reason: Both callers have at least one entry to send, so this check only narrows the type.
  mutants:
    - "if (⟦entry === undefined → false⟧ || sizeOf(entry) <= limits.maxAppendBytes) return false;"
