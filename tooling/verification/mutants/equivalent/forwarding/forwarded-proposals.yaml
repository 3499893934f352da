- reason: >-
    A response can name only indexes after the `afterIndex` of its bundle. Earlier results are never
    read, and are the first that the limit drops, so keeping them costs only memory.
  mutants:
    - 'if (⟦this.#sent.size === 0 → false⟧ || kind !== "command") return;'
    - "const mayBeNeeded = ⟦oldest !== undefined && index > oldest.afterIndex → true⟧;"
    - "const mayBeNeeded = oldest !== undefined && ⟦index > oldest.afterIndex → true⟧;"
    - "const mayBeNeeded = oldest !== undefined && ⟦index > oldest.afterIndex → index >= oldest.afterIndex⟧;"
- reason: >-
    All callers have just been rejected, so the line only frees memory.
  mutants:
    - "⟦this.#kept.clear(); → ;⟧"
