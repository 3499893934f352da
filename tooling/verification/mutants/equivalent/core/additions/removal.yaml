- reason: The source is only compared with undefined and with "reported".
  mutants:
    - 'this.#source = isCommitted ? ⟦"committed" → ""⟧ : undefined;'
    - 'this.#source = hasLeft ? ⟦"committed" → ""⟧ : undefined;'
