- reason: >-
    If both stacks are empty, the change replaces them by two new empty stacks. The condition only
    saves these allocations.
  mutants:
    - "if (this.#next.length === 0 && ⟦this.#arrived.length > 0 → true⟧) {"
    - "if (this.#next.length === 0 && ⟦this.#arrived.length > 0 → this.#arrived.length >= 0⟧) {"
- reason: Only a call has a request id.
  mutants:
    - 'return ⟦request.type === "call" → true⟧ ? request.requestId : undefined;'
- reason: >-
    Rebuilding the stacks keeps the submissions and their order. When it happens changes only the
    use of time and memory.
  mutants:
    - "const isMostlyRemoved = ⟦2 * this.size < this.#arrived.length + this.#next.length → true⟧;"
    - "const isMostlyRemoved = ⟦2 * this.size < this.#arrived.length + this.#next.length → false⟧;"
    - "const isMostlyRemoved = ⟦2 * this.size < this.#arrived.length + this.#next.length → 2 * this.size <= this.#arrived.length + this.#next.length⟧;"
    - "const isMostlyRemoved = ⟦2 * this.size → 2 / this.size⟧ < this.#arrived.length + this.#next.length;"
    - "const isMostlyRemoved = ⟦2 * this.size < this.#arrived.length + this.#next.length → 2 * this.size >= this.#arrived.length + this.#next.length⟧;"
    - "const isMostlyRemoved = 2 * this.size < ⟦this.#arrived.length + this.#next.length → this.#arrived.length - this.#next.length⟧;"
    - "if (⟦isMostlyRemoved → true⟧) this.putBack(this.takeAll());"
    - "if (⟦isMostlyRemoved → false⟧) this.putBack(this.takeAll());"
    - "if (isMostlyRemoved) ⟦this.putBack(this.takeAll()); → ;⟧"
