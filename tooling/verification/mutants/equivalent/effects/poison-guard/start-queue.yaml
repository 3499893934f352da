- reason: >-
    The check only saves work. If no call waits, the loop takes none, and `#starting` stays
    undefined.
  mutants:
    - "if (⟦this.#waiting.size === 0 → false⟧ || this.isStarting) return;"
