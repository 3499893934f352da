- reason: This limit is approximate, and the boundary only moves it by one poll at most.
  mutants:
    - "const isOverdue = ⟦router.clock.now() - this.#vacantSinceMs >= LEADER_FIRST_MS → router.clock.now() - this.#vacantSinceMs > LEADER_FIRST_MS⟧;"
