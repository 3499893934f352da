- reason: >-
    Only a leader has the field `transfer`, and only a follower the field `leaderId`. In other roles
    they read as undefined, which gives the same result. The conditions serve the compiler.
  mutants:
    - 'transferringTo: ⟦role.name === "leader" → true⟧ ? role.transfer?.to : undefined,'
    - 'return ⟦role.name === "follower" → true⟧ && role.leaderId !== undefined'
- reason: >-
    The message is never shown. This is a follower with a leader, for which `leaderHeardMsAgo`
    returns a number.
  mutants:
    - 'required(leaderHeardMsAgo(server), ⟦"the time of the leader''s last message" → ""⟧),'
