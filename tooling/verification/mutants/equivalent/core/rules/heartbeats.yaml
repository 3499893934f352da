- reason: >-
    The condition only saves work. Before that time, the leader has already committed all that it may.
  mutants:
    - "if (⟦server.now >= leader.leases.deadline → true⟧) advanceCommit(server, leader);"
