- reason: >-
    The condition only saves work. Before that time, the leader has already committed all that it may.
  mutants:
    - "if (⟦server.now >= leader.leases.deadline → true⟧) advanceCommit(server, leader);"
- reason: >-
    This is a shortcut. The extended deadline is never earlier, so it hasn't passed either, and the
    leader has nothing to do in between.
  mutants:
    - "if (⟦server.now < ownDeadline → false⟧) return ownDeadline;"
