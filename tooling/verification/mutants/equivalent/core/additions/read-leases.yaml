- reason: >-
    Deleting an expired grant only frees its memory. Every use of a grant compares its end with the
    time first.
  mutants:
    - "if (now >= until) ⟦{ this.#grants.delete(id); } → {}⟧ else if (storedIndex < index) {"
    - "⟦this.#grants.delete(id); → ;⟧"
