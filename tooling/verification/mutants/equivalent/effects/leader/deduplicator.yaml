- reason: >-
    All keys are strings, so a search for the key `undefined` finds nothing.
  mutants:
    - "const keyed = ⟦key === undefined → false⟧ ? undefined : this.#findKey(key);"
- reason: >-
    `lookUp` gets this far only if `#lookUpId` has just found the same session.
  mutants:
    - "const results = ⟦this.#findSession(requestId)?.results → this.#findSession(requestId).results⟧.entries() ?? [];"
    - 'const results = this.#findSession(requestId)?.results.entries() ?? ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    Beyond the end of `known`, the further step adds a difference only if `given` is longer. Then
    the lengths already differ.
  mutants:
    - "for (let at = 0; ⟦at < known.length → at <= known.length⟧; at += 1) {"
