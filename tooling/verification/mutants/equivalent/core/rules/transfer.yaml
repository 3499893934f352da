- reason: >-
    The target is another voter, so it has a progress. No change is accepted during a transfer, and
    leaving a joint configuration keeps all voters of the new half.
  mutants:
    - "if (⟦progress?.matchIndex → progress.matchIndex⟧ !== server.log.lastIndex) return;"
