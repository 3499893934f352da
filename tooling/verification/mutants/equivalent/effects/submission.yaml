- reason: >-
    If both stacks are empty, the change replaces them by two new empty stacks. The condition only
    saves these allocations.
  mutants:
    - "if (this.#next.length === 0 && ⟦this.#arrived.length > 0 → true⟧) {"
    - "if (this.#next.length === 0 && ⟦this.#arrived.length > 0 → this.#arrived.length >= 0⟧) {"
