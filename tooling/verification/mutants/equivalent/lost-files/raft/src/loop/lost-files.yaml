- reason: A string doesn't have a `findLostFile` method, so it's skipped like any store without one.
  mutants:
    - 'this.#stores = ⟦[] → ["Stryker was here"]⟧;'
