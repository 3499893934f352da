- reason: The core replaces entries that aren't in its log with an empty list.
  mutants:
    - 'onRead(⟦[] → ["Stryker was here"]⟧);'
