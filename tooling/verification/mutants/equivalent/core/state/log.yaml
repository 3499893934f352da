- reason: >-
    The loop skips the two additional positions, because they have no run.
  mutants:
    - "for (let position = ⟦this.#runs.length - 1 → this.#runs.length + 1⟧; position >= 0; position--) {"
    - "for (let at = ⟦this.#runs.length - 1 → this.#runs.length + 1⟧; at >= 0; at--) {"
- reason: >-
    The position is always within the list. The check serves the compiler.
  mutants:
    - "if (⟦run !== undefined → true⟧ && run.firstIndex <= index) return run.term;"
    - "if (⟦run === undefined → false⟧ || run.firstIndex > index) continue;"
- reason: >-
    The condition before it has excluded equal terms.
  mutants:
    - "if (candidate.term !== this.lastTerm) return ⟦candidate.term > this.lastTerm → candidate.term >= this.lastTerm⟧;"
- reason: >-
    A term is split into several consecutive runs, which give every index the same term. Only the
    private list is longer. A new term still gets its run: terms never decrease, so it differs from
    the term of every run.
  mutants:
    - "if (⟦entry.term !== this.#runs.at(-1)?.term → true⟧) {"
    - "if (entry.term !== this.#runs.at(⟦-1 → +1⟧)?.term) {"
- reason: >-
    Runs of compacted entries stay in the private list, moved to the first index. The true run of
    that index follows them, and every search goes backwards, so they are never used. They only take
    memory.
  mutants:
    - "const firstKept = this.#runs.findLastIndex(⟦({ firstIndex }) => firstIndex <= base.index + 1 → () => undefined⟧);"
    - "const firstKept = this.#runs.findLastIndex(({ firstIndex }) => ⟦firstIndex <= base.index + 1 → false⟧);"
    - "const firstKept = this.#runs.findLastIndex(({ firstIndex }) => ⟦firstIndex <= base.index + 1 → firstIndex < base.index + 1⟧);"
    - "const firstKept = this.#runs.findLastIndex(({ firstIndex }) => firstIndex <= ⟦base.index + 1 → base.index - 1⟧);"
    - "const kept = hasBase ? ⟦this.#runs.slice(Math.max(0, firstKept)) → this.#runs⟧ : [];"
    - "const kept = hasBase ? this.#runs.slice(⟦Math.max(0, firstKept) → Math.min(0, firstKept)⟧) : [];"
    - 'const kept = hasBase ? this.#runs.slice(Math.max(0, firstKept)) : ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    A string has no `firstIndex`, so it becomes NaN, and the filter removes it.
  mutants:
    - 'const kept = hasBase ? this.#runs.slice(Math.max(0, firstKept)) : ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    The filter matters only if the base is the last entry. The run that stays then has the term of
    the base and no entries. It gives the same last term, and the next entry either continues it or
    adds a run that hides it.
  mutants:
    - "this.#runs = ⟦kept .map(({ firstIndex, term }) => ({ firstIndex: Math.max(firstIndex… → kept.map(({ firstIndex, term }) => ({ firstIndex: Math.max(firstIndex,…⟧;"
    - ".filter(({ firstIndex }) => ⟦firstIndex <= this.#lastIndex → true⟧);"
- reason: >-
    The share only decides whether an eviction is worth copying the array. Entries that stay in
    memory are evicted by a later call.
  mutants:
    - "if (this.#cacheBytes <= 2 * keepBytes || ⟦evictableShare < MIN_EVICTED_SHARE → evictableShare <= MIN_EVICTED_SHARE⟧) return;"
