- reason: >-
    Without the statement, the function also returns undefined.
  mutants:
    - "} catch ⟦{ return undefined; } → {}⟧"
- reason: >-
    The additional round decodes an empty chunk, which adds nothing to the text.
  mutants:
    - "for (let from = 0; ⟦from < bytes.byteLength → from <= bytes.byteLength⟧; from += CHUNK_BYTES) {"
- reason: >-
    A string has no `id` and no `incarnation`, so it matches no server and counts as no record.
  mutants:
    - 'export function recordOf({ records = ⟦[] → ["Stryker was here"]⟧ }: Configuration, id: NodeId): ServerRecord | undefined {'
    - 'export function isBootstrapped({ records = ⟦[] → ["Stryker was here"]⟧ }: Configuration): boolean {'
    - 'export function withoutStaleRecords({ records = ⟦[] → ["Stryker was here"]⟧, ...rest }: Configuration): Configuration {'
- reason: >-
    The members are strings, so `includes` rejects undefined too. The comparison narrows the type.
  mutants:
    - "(id, position) => ⟦id !== undefined → true⟧ && members.includes(id) && ids.indexOf(id) === position,"
