- reason: >-
    Only a follower has the field `leaderId`. In other roles it reads as undefined. The condition
    serves the compiler.
  mutants:
    - 'return ⟦this.role.name === "follower" → true⟧ ? this.role.leaderId : undefined;'
