- reason: >-
    The initial wait is never read. `measure` replaces it before every verdict, except when the disk
    is nearly full, and that verdict doesn't use it.
  mutants:
    - '#wait: Wait = ⟦{ cause: "disk", ms: 0 } → {}⟧;'
    - '#wait: Wait = { cause: ⟦"disk" → ""⟧, ms: 0 };'
- reason: The leader steps down on any verdict other than "stay" and "offer".
  mutants:
    - 'if (mayStepDown && (this.hasBegun || to === undefined)) return { type: ⟦"stepDown" → ""⟧, cause };'
