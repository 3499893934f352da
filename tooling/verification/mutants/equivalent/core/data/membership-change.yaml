- reason: >-
    Only additions and removals set the presence. Both also set the address, so they contradict each
    other without this fact.
  mutants:
    - 'addLearner: [⟦"presence" → ""⟧, "address"],'
    - 'remove: [⟦"presence" → ""⟧, "vote", "incarnation", "address", "priority"],'
- reason: >-
    Only readmissions and removals set the incarnation. Both also set the vote, so they contradict
    each other without this fact.
  mutants:
    - 'readmit: ["vote", ⟦"incarnation" → ""⟧],'
    - 'remove: ["presence", "vote", ⟦"incarnation" → ""⟧, "address", "priority"],'
- reason: >-
    Two changes of the same type and id contradict each other. The rejection names only the id, so
    their order does not matter.
  mutants:
    - "(a, b) => steps.indexOf(a.type) - steps.indexOf(b.type) || (⟦a.id < b.id → a.id <= b.id⟧ ? -1 : 1),"
- reason: >-
    Without a change the result is the given configuration, and every configuration in use has a
    voter. The comparison narrows the type.
  mutants:
    - "return result.voters.length === 0 && ⟦last !== undefined → true⟧"
