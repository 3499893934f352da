- reason: The verdict on a call without a start uses neither value. The conditions only save time.
  mutants:
    - "const timeouts = ⟦started === undefined → false⟧ ? 0 : (this.#timeouts.get(request) ?? 0);"
    - "const ledMs = ⟦started === undefined → false⟧ ? 0 : this.#clock.now() - this.#electedAtMs;"
