- reason: Resolving a round again has no effect, so keeping it only wastes memory and time.
  mutants:
    - "⟦this.#rounds.delete(round); → ;⟧"
