- reason: >-
    A string has no `round`, so no response matches it. It is the first item to be dropped, so the
    same 64 rounds are kept.
  mutants:
    - '#sent: { readonly round: number; readonly sentAt: number }[] = ⟦[] → ["Stryker was here"]⟧;'
    - 'this.#sent = ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    Without promises a majority has reached 0, which the next condition ignores. The check saves
    that computation on servers without lease reads.
  mutants:
    - "if (this.#isForfeited || ⟦this.#promisedUntil.size === 0 → false⟧) return;"
