- reason: >-
    Session requests have neither a `requestId` nor a `key`, so `completionAt` would return
    undefined for them too. The condition only narrows the type.
  mutants:
    - 'return ⟦request.type === "call" → true⟧ ? layer.completionAt(request, index) : undefined;'
