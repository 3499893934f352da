- reason: >-
    A request about a session has no `requestId`, so `committedResult` returns undefined for it. The
    condition narrows the type.
  mutants:
    - 'const committed = ⟦request.type === "call" → true⟧ ? layer.committedResult(request) : undefined;'
- reason: >-
    A successful result has no `message`, so the second condition holds for it too. The first
    narrows the type.
  mutants:
    - 'if (⟦result.type === "ok" → false⟧ || result.message === undefined) {'
    - 'if (result.type === ⟦"ok" → ""⟧ || result.message === undefined) {'
- reason: >-
    A call without a session and without an error is waiting for an opening: `#requestOf` has
    started one, and `#onOpened` sends or rejects all such calls when it clears `#opening`.
  mutants:
    - "const error = call.lastError ?? (call.session ? undefined : ⟦this.#opening?.lastError → this.#opening.lastError⟧);"
- reason: >-
    `reject` replaces the outcome by that of the call, which is `none` for an opening. Only
    `#onOpened` sees this error, and reads only its code.
  mutants:
    - 'if (this.#calls.size === 1) this.#opening?.reject(aborted(undefined, ⟦"none" → ""⟧));'
- reason: >-
    The opening, `unwrap` and the constructor of `CallerSession` fail only with a `QuorateError`,
    which `failureOf` returns unchanged.
  mutants:
    - '(error: unknown) => this.#onOpened(failureOf(error, ⟦"QUORATE_INTERNAL" → ""⟧)),'
- reason: >-
    A task about a session has no `holdsLock`. The condition narrows the type.
  mutants:
    - 'return ⟦task.type === "call" → true⟧ && task.holdsLock === true;'
- reason: Only a call has a key.
  mutants:
    - 'const hasKey = ⟦task.type === "call" → true⟧ && task.key !== undefined;'
- reason: >-
    `onGivenUp` follows only an unknown outcome, which needs an attempt of a call. Such an attempt
    has a number, and `dropNumber` forgets both together. The condition narrows the type.
  mutants:
    - "if (⟦requestId !== undefined → true⟧) this.#dependencies.forwarder.cancel(requestId);"
