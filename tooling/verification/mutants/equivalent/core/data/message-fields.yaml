- reason: >-
    The loop visits only the keys of `fields`, and each has a kind. The fallback exists for the
    compiler.
  mutants:
    - 'const kind = fields[field] ?? ⟦"flag" → ""⟧;'
    - 'const kind = fields[field] ?? ⟦"flag" → ""⟧; (2)'
- reason: >-
    `Number.isSafeInteger` is false for every value that is not a number. The comparison narrows the
    type.
  mutants:
    - '⟦typeof value === "number" → true⟧ && Number.isSafeInteger(value) && value >= 0 && !Object.is(value, -0)'
- reason: >-
    `entryKinds` does not include undefined either. The comparison narrows the type.
  mutants:
    - "if (⟦kind === undefined → false⟧ || !entryKinds.includes(kind)) {"
