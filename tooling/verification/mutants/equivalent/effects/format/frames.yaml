- reason: Only the type checker needs it. `nextSection` returns a number only if there is a header.
  mutants:
    - "while ((await this.nextSection()) === section && ⟦this.#header !== undefined → true⟧) {"
