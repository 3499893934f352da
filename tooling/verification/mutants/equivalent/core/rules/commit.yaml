- reason: >-
    `onConfigurationCommitted` derives its result from the newest committed configuration. It has
    already run for that configuration, so a further call changes nothing.
  mutants:
    - "if (⟦server.configurations.asOf(index).index > previous → true⟧) {"
    - "if (⟦server.configurations.asOf(index).index > previous → server.configurations.asOf(index).index >= previous⟧) {"
- reason: >-
    The message is never shown. The range is not empty and lies in the log, so the slice has an
    entry, and fetched entries are used only if there are any.
  mutants:
    - 'server.applyingIndex = required(entries.at(-1), ⟦"the next committed entry" → ""⟧).index;'
- reason: >-
    The message is never shown. Only committed entries leave the memory, and the range begins after
    the commit index.
  mutants:
    - 'for (const entry of required(entries, ⟦"an uncommitted entry" → ""⟧)) {'
