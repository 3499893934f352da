- reason: >-
    Only a follower has the field `leaderId`. In other roles it reads as undefined. The condition
    serves the compiler.
  mutants:
    - 'return ⟦this.role.name === "follower" → true⟧ ? this.role.leaderId : undefined;'
- reason: >-
    The role would be replaced by an equal one, without an event. Only a candidate yields, so the
    backoff has nothing to reset. A reported removal is accepted only at an election timeout, after
    which the server knows no leader, so there is none to clear. The check saves work at every
    message of the leader.
  mutants:
    - 'if (⟦this.role.name === "follower" && this.role.leaderId === leaderId → false⟧) return;'
    - 'if (this.role.name === ⟦"follower" → ""⟧ && this.role.leaderId === leaderId) return;'
