- reason: >-
    A string has no `term`, so it is never found and no term is below it. It is dropped when the
    sixteenth election begins.
  mutants:
    - '#campaigns: readonly Campaign[] = ⟦[] → ["Stryker was here"]⟧;'
    - 'this.#campaigns = ⟦[] → ["Stryker was here"]⟧;'
- reason: Only a candidate yields, and becoming a candidate clears the flag.
  mutants:
    - "#hasYielded = ⟦false → true⟧;"
- reason: A message from the own id is ignored before it reaches a rule.
  mutants:
    - "const isRivalFirst = isSameLog ? ⟦rival.from < server.id → rival.from <= server.id⟧ : log.isAtMostAsUpToDateAs(rivalLog);"
- reason: >-
    Only a candidate yields, and its election has started the timer. The check is for the compiler.
  mutants:
    - "if (this.#hasYielded || ⟦server.electionDeadline === undefined → false⟧) return;"
- reason: For the term of the oldest election, the search finds that election too.
  mutants:
    - "const isForgotten = this.#campaigns.length === MAX_CAMPAIGNS && ⟦term < (oldest?.term ?? 0) → term <= (oldest?.term ?? 0)⟧;"
- reason: A list of sixteen elections has a first one.
  mutants:
    - "const isForgotten = this.#campaigns.length === MAX_CAMPAIGNS && term < (⟦oldest?.term → oldest.term⟧ ?? 0);"
