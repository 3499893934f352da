- reason: The fence already names this process, and a fence is never removed from the catalog.
  mutants:
    - "return (⟦fence?.token → fence.token⟧ ?? 0) > this.#parts.token;"
