- reason: >-
    For equal numbers, the rest of the method assigns the same value and loops over an empty range.
  mutants:
    - "if (⟦below <= from → below < from⟧) return;"
- reason: >-
    The scan of all results is correct for every distance, and discards the same results as the
    loop, because no result below `from` is saved. The loop is only faster, and each of these
    conditions still chooses the scan for a huge distance.
  mutants:
    - "if (⟦below - from > session.opened.maxInFlight → true⟧) {"
    - "if (⟦below - from > session.opened.maxInFlight → below - from >= session.opened.maxInFlight⟧) {"
    - "if (⟦below - from → below + from⟧ > session.opened.maxInFlight) {"
