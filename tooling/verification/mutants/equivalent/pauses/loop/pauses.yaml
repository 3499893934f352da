- reason: Resolving a round again has no effect, so keeping a finished one only wastes memory and time.
  mutants:
    - "⟦this.#rounds.delete(round); → ;⟧"
