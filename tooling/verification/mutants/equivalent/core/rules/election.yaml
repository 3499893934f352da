- reason: >-
    The value is used only with the reason `hearsLeader`. A server that does not lead gives that
    reason only after contact with a leader. The comparison serves the compiler.
  mutants:
    - 'role.name === "leader" || ⟦leaderContactAt === undefined → false⟧ ? undefined : now - leaderContactAt;'
- reason: >-
    The callers compare a tally only with `won` and `lost`.
  mutants:
    - 'if (server.witness.isQuorumAlone(server)) return votes.has(server.id) ? "won" : ⟦"open" → ""⟧;'
