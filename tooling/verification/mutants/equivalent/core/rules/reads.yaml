- reason: >-
    The early return only saves work. Without reads, there is no request and nothing to reject.
  mutants:
    - "if (⟦reads.size === 0 → false⟧) return;"
- reason: >-
    A read is accepted only with a known leader, so the leader of pending reads is defined, and the
    neighbouring comparison of the leaders decides alone. This one serves the compiler.
  mutants:
    - "if (⟦leaderId === undefined → false⟧ || leaderId !== reads.leaderId) {"
    - "if (request === undefined || leaderId !== server.leaderId || ⟦leaderId === undefined → false⟧) return;"
