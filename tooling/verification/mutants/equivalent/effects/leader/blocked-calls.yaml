- reason: >-
    The check only saves an iterator. Without it, an empty map has no first request, and the next
    lines return false too.
  mutants:
    - "if (⟦this.#calls.size === 0 → false⟧) return false;"
- reason: >-
    The line before has returned for an empty map, so there is a first request.
  mutants:
    - "const request = ⟦this.#calls.values().next().value?.request → this.#calls.values().next().value.request⟧;"
    - 'return ⟦request?.type → request.type⟧ === "call" && !this.#engines[request.engine]?.isBlocked(request.body);'
- reason: >-
    `Pipeline.run` returns "blocked" only for a call whose engine exists, and nothing else is added
    here.
  mutants:
    - 'return ⟦request?.type === "call" → true⟧ && !this.#engines[request.engine]?.isBlocked(request.body);'
    - 'return request?.type === "call" && !⟦this.#engines[request.engine]?.isBlocked → this.#engines[request.engine].isBlocked⟧(request.body);'
