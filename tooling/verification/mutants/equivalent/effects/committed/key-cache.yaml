- reason: >-
    Removing an empty queue only frees memory. An empty queue adds nothing to the view, counts as
    Infinity for the next expiry, and takes later keys as a new queue would.
  mutants:
    - "this.#queues = ⟦this.#queues.filter(({ keys }) => keys.length > 0) → this.#queues⟧;"
    - "this.#queues = this.#queues.filter(({ keys }) => ⟦keys.length > 0 → true⟧);"
    - "this.#queues = this.#queues.filter(({ keys }) => ⟦keys.length > 0 → keys.length >= 0⟧);"
- reason: >-
    Compaction only frees memory. It removes the empty positions before `oldest`, which every reader
    of a queue skips.
  mutants:
    - "if (⟦2 * queue.oldest <= queue.keys.length → true⟧) return;"
    - "if (⟦2 * queue.oldest <= queue.keys.length → false⟧) return;"
    - "if (⟦2 * queue.oldest <= queue.keys.length → 2 * queue.oldest < queue.keys.length⟧) return;"
    - "if (⟦2 * queue.oldest <= queue.keys.length → 2 * queue.oldest > queue.keys.length⟧) return;"
    - "if (⟦2 * queue.oldest → 2 / queue.oldest⟧ <= queue.keys.length) return;"
- reason: Without a key, `storedUntilMs` returns Infinity, so the loop ends too.
  mutants:
    - "if (⟦kept === undefined → false⟧ || elapsedMs <= storedUntilMs(kept)) break;"
- reason: >-
    No caller passes undefined. `#expireIn` checks that first, and `nextExpiryMs` finds a key in
    each queue, because `expire` removes the empty ones.
  mutants:
    - >-
      return ⟦kept === undefined → false⟧ ? Infinity :
      kept.keptUntilMs + Math.floor(kept.windowMs / 2);
