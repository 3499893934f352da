- reason: The fence already names this process, and a fence is never removed from the catalog.
  mutants:
    - "return (⟦fence?.token → fence.token⟧ ?? 0) > this.#parts.token;"
- reason: These limits are approximate, and the boundary only moves them by one poll at most.
  mutants:
    - "if (⟦router.clock.now() - startMs < BLOCKED_MS → router.clock.now() - startMs <= BLOCKED_MS⟧) this.#countLeaderlessTime();"
    - "if (⟦this.#leaderlessMs <= LEADERLESS_MS → this.#leaderlessMs < LEADERLESS_MS⟧) return undefined;"
    - "if (leaderId === node.id || ⟦router.clock.now() < this.#nextTransferMs → router.clock.now() <= this.#nextTransferMs⟧) return;"
