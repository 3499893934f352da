- reason: >-
    The callback runs only if there is an entry.
  mutants:
    - "(entry, place) => entry.index - place === ⟦entries[0]?.index → entries[0].index⟧ && server.log.contains(entry),"
