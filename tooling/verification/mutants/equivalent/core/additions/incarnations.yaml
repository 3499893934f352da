- reason: >-
    Until a mismatch is recorded, `mismatchSeenAt` is minus infinity, so the second condition holds.
  mutants:
    - "if (⟦mismatched === undefined → false⟧ || mismatchSeenAt - peer.lastContact < server.maxTimeoutMs) {"
- reason: Other responses have no `round`, and every comparison with undefined is false.
  mutants:
    - 'const isHeartbeat = ⟦message.type === "heartbeatResponse" → true⟧;'
