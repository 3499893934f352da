- reason: >-
    Only tests rely on this default. `handleForwarded` is the only other code that creates a
    `RemoteRequest`, and it always passes `isFromNode`.
  mutants:
    - "{ isFromNode = ⟦true → false⟧ }: { readonly isFromNode?: boolean } = {},"
