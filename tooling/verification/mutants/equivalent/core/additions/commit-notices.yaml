- reason: Two committed entries with the same index have the same term.
  mutants:
    - "if (⟦index > this.reported.index → index >= this.reported.index⟧) this.reported = { index, term };"
