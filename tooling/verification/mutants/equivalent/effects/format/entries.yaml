- reason: The kind of a fragment has its own case, and never reaches this line.
  mutants:
    - "if (⟦kind < kinds.fragment → kind <= kinds.fragment⟧ || kind > LAST_RESERVED_KIND) return undefined;"
