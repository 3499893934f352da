- reason: Comparing `undefined` with a number gives false too.
  mutants:
    - "return ⟦oversizedIndex !== undefined → true⟧ && oversizedIndex > Math.max(index, matchIndex);"
