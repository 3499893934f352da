- reason: >-
    The incarnation is read only after a vote for the sender of a request in the current term, and
    that vote has overwritten it.
  mutants:
    - 'onTermChanged(): void ⟦{ this.#votedForIncarnation = undefined; } → {}⟧'
