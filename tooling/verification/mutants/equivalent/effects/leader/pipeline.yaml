- reason: >-
    The leader calls `continueBundle` only if `isInBundle` is true.
  mutants:
    - "if (⟦bundle === undefined → false⟧) return;"
- reason: >-
    `#planCall` begins a bundle only after it has found the engine, and the engines never change.
  mutants:
    - "if (nextBody !== undefined && ⟦engine !== undefined → true⟧ && !isLarge) {"
- reason: >-
    The leader starts only requests for which `run` has returned "needsStart", and those are calls.
  mutants:
    - 'if (⟦request.type !== "call" → false⟧) return false;'
    - 'if (request.type !== "call") return ⟦false → true⟧;'
- reason: >-
    The check only saves an allocation. Without large calls, the loop and the filter do nothing.
  mutants:
    - "if (⟦this.#largeCalls.length === 0 → false⟧) return;"
- reason: >-
    `isByKey` is true only for an answer that was found under the key of this request, so it has
    one.
  mutants:
    - "if (isByKey && numbered !== undefined && ⟦key !== undefined → true⟧) {"
