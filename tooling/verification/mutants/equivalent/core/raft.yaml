- reason: >-
    Both receivers use the entries only if the first has the expected `index`. A string has none, so
    it is dropped like an empty list.
  mutants:
    - 'const current = areInLog(server, entries) ? entries : ⟦[] → ["Stryker was here"]⟧;'
- reason: >-
    The log is empty, so no configuration follows index 0, and there is no tail to keep.
  mutants:
    - "server.configurations.rebase({ index: 0, configuration }, ⟦{ keepsTail: false } → {}⟧);"
    - "server.configurations.rebase({ index: 0, configuration }, { keepsTail: ⟦false → true⟧ });"
- reason: >-
    The early return only saves work. Without a ticket, both later results are undefined.
  mutants:
    - "if (⟦ticket === undefined → false⟧) return undefined;"
