- reason: >-
    The value is used only with the reason `hearsLeader`. A server that does not lead gives that
    reason only after contact with a leader. The comparison serves the compiler.
  mutants:
    - 'role.name === "leader" || ⟦leaderContactAt === undefined → false⟧ ? undefined : now - leaderContactAt;'
