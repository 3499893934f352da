- reason: A missing field is treated like `false` or 0, so it's left out of the report too.
  mutants:
    - "host: { isDiskLow: boolean; sendingBytes: number } = ⟦{ isDiskLow: false, sendingBytes: 0 } → {}⟧;"
