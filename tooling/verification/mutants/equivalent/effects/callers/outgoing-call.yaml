- reason: >-
    A call gets its number after its session, and loses both together.
  mutants:
    - "if (this.requestId !== undefined) ⟦this.session?.settle → this.session.settle⟧(this.requestId.sequence);"
- reason: >-
    Only the signal calls `handleEvent`, so there is a signal.
  mutants:
    - "this.reject(aborted(⟦this.#signal?.reason → this.#signal.reason⟧, this.withdraw()));"
- reason: >-
    Other tasks have no `isRetry`, and the default for `undefined` is false.
  mutants:
    - 'this.attempts = new Attempts(⟦task.type === "call" → true⟧ && task.isRetry);'
