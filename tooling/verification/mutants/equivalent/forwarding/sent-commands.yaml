- reason: >-
    Each `delete` follows its own `add`, so the group exists.
  mutants:
    - "if (⟦group !== undefined → true⟧ && group.count > 1) group.count -= 1;"
- reason: >-
    An empty map has no group. The line only saves the time for a checksum.
  mutants:
    - "if (⟦this.#byChecksum.size === 0 → false⟧) return false;"
