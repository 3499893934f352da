- reason: >-
    The default applies only if `#truncateFrom` is undefined, and the statement then sets it to
    undefined again.
  mutants:
    - "if (!keepsTail || (this.#truncateFrom ?? ⟦index + 1 → index - 1⟧) <= index) this.#truncateFrom = undefined;"
- reason: >-
    Without unwritten entries, the range begins just after the log, and its slice is an empty list
    too.
  mutants:
    - "if (⟦this.#unwrittenFrom > log.lastIndex → false⟧) return [];"
