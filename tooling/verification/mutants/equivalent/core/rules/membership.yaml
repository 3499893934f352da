- reason: >-
    A string has no `id`, so the filter drops it.
  mutants:
    - 'const leaving = (from.records ?? ⟦[] → ["Stryker was here"]⟧).filter('
- reason: >-
    The early return only saves work. Without records, no learner awaits a promotion and no store is
    unexpected, so no change is due.
  mutants:
    - 'const { records = ⟦[] → ["Stryker was here"]⟧ } = server.configuration;'
    - "if (⟦records.length === 0 → false⟧) return;"
- reason: >-
    The default is never used, because the only caller returns early without records.
  mutants:
    - 'const { records = ⟦[] → ["Stryker was here"]⟧, learners } = server.configuration;'
- reason: >-
    A configuration has at least one voter. This server is not among the voters here, so they are
    all peers, and one of them is the successor.
  mutants:
    - 'if (⟦successor !== undefined → true⟧) server.send({ type: "timeoutNow", ...server.headerTo(successor) });'
- reason: >-
    The early return only saves work. The loop over an empty map does nothing.
  mutants:
    - "if (⟦leader.leaving.size === 0 → false⟧) return;"
- reason: >-
    `isLive` is true only for a peer that has a progress.
  mutants:
    - "isLive(server, leader, peer) && ⟦leader.peers.get(peer)?.isDisconnected → leader.peers.get(peer).isDisconnected⟧ !== true;"
