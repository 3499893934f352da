- reason: Only cached results store the index and the term, and a replay discards those results.
  mutants:
    - "if (state.accepts(batch, { index, term })) await state.apply(batch, ⟦{ index, term } → {}⟧);"
