- reason: Comparing `undefined` with a number gives false, so the result would be undefined anyway.
  mutants:
    - "if (⟦lagMs === undefined → false⟧) return undefined;"
