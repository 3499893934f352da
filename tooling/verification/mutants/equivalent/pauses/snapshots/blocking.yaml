- reason: >-
    A measurement without a duration acts like no measurement. It covers 0 bytes, every `??` falls
    back to its default, and its estimate is NaN, which never counts as short.
  mutants:
    - "if (⟦initialMs !== undefined → true⟧) this.#last = { ...this.#applied, ms: initialMs };"
