- reason: >-
    If the queue is empty, the loop doesn't run and the result is the same empty array. Returning
    early only avoids reading the clock.
  mutants:
    - "if (⟦!this.hasQueued → false⟧) return taken;"
