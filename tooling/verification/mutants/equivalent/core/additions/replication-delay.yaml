- reason: A string is no time, so it is never among the recent stalls, and only those are counted.
  mutants:
    - '#stalledAt: readonly number[] = ⟦[] → ["Stryker was here"]⟧;'
- reason: The limit only bounds the memory. Four stalls are recent exactly if the latest four are.
  mutants:
    - "if (delayMs >= STALLS.ofMs) this.#stalledAt = ⟦[...this.#stalledAt, now].slice(-STALLS.count) → [...this.#stalledAt, now]⟧;"
