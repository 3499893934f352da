- reason: >-
    The leader calls `continueBundle` only if `isInBundle` is true.
  mutants:
    - "if (⟦bundle?.nextBody === undefined → false⟧) return;"
    - "if (⟦bundle?.nextBody → bundle.nextBody⟧ === undefined) return;"
- reason: >-
    The leader starts only requests for which `run` has returned "postponed", and those are calls.
  mutants:
    - 'if (⟦request.type !== "call" → false⟧) return false;'
    - 'if (request.type !== "call") return ⟦false → true⟧;'
- reason: >-
    `isByKey` is true only for a result that was found under the key of this request, so it has
    one.
  mutants:
    - "if (isByKey && requestId !== undefined && ⟦key !== undefined → true⟧) {"
- reason: >-
    The next line records the only run. From then on, neither list has a next body.
  mutants:
    - "const running = new RunningCall(call, ⟦[request.body] → []⟧);"
