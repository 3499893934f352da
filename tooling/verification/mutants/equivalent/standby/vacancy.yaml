- reason: This limit is approximate, and the boundary only moves it by one poll at most.
  mutants:
    - "const isSilent = ⟦(member.lastContactMs ?? 0) >= SILENCE_MS → (member.lastContactMs ?? 0) > SILENCE_MS⟧;"
