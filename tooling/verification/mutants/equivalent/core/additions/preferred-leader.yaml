- reason: A shortcut. Without records every priority is 0, so no voter's exceeds that of the leader.
  mutants:
    - "if (⟦(configuration.records ?? []).length === 0 → false⟧) return undefined;"
    - 'if ((configuration.records ?? ⟦[] → ["Stryker was here"]⟧).length === 0) return undefined;'
- reason: The function is called only for voters that are ready, and those have a progress.
  mutants:
    - "return ⟦peers.get(voter)?.speed → peers.get(voter).speed⟧.slowWriteMs ?? 0;"
