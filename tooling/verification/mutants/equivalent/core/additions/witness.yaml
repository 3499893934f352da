- reason: >-
    A configuration with a ticket has two voters, and a leader has the progress of every other
    member. The comparison serves the compiler.
  mutants:
    - "if (⟦peer === undefined → false⟧ || isSilent(server, peer)) return true;"
- reason: >-
    An undefined ticket counts as no ticket, and the encoding omits it.
  mutants:
    - "return becomesPair && ⟦ticket !== undefined → true⟧ ? { ...target, ticket } : withoutTicket(target);"
- reason: >-
    Both callers name a partner, so the comparison is false without an offer.
  mutants:
    - "return offer?.partner === partner ? ⟦offer?.ticket → offer.ticket⟧ : undefined;"
