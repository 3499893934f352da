- reason: Only the first entry reads the map, and a server without an incarnation writes none.
  mutants:
    - 'if (⟦options.incarnation !== undefined → true⟧) this.#voterIncarnations.set(id, options.incarnation);'
