- reason: >-
    No other phase has an `error`, so the result is undefined for them too.
  mutants:
    - 'return ⟦this.#phase.type === "rejecting" → true⟧ ? this.#phase.error : undefined;'
- reason: >-
    The call layer calls `onConfirmed` only directly after `pendingBatch` has returned a batch,
    which it does only in the phase "running".
  mutants:
    - 'if (⟦this.#phase.type === "running" → true⟧) this.#phase.pipeline.confirm();'
- reason: >-
    No code compares a phase with "ended". It only has to differ from the other phases.
  mutants:
    - 'this.#phase = ⟦{ type: "ended" } → {}⟧;'
    - 'this.#phase = { type: ⟦"ended" → ""⟧ };'
- reason: >-
    The undo has already requested the next turn, so planning one changes nothing. The undo has also
    emptied the retries, so the last line cannot announce a new pause. It can only end a pause,
    which that next turn does anyway.
  mutants:
    - "if (⟦this.#phase !== phase → false⟧) return; (2)"
- reason: >-
    Only a running leader calls `#nextEmptyBatchMs`, and `onBarrier` sets `#origin` before the
    leader runs.
  mutants:
    - "termBeganMs: ⟦this.#origin?.elapsedMs → this.#origin.elapsedMs⟧ ?? elapsedMs,"
