- reason: >-
    The empty string is a valid key too, and the scratch state is discarded.
  mutants:
    - 'const body = encodeBody({ path: "scratch.count", input: { key: ⟦"key" → ""⟧ } });'
- reason: >-
    Every second call is a retry in both cases, and a retry gives the same answer as a first
    attempt.
  mutants:
    - "const request = { ...call, numbered: session.next(), isRetry: ⟦count % 2 === 1 → count % 2 !== 1⟧ };"
- reason: >-
    `close` only ends watches, and the scratch state has none.
  mutants:
    - "⟦machine.close(); → ;⟧"
- reason: >-
    The index appears only in the results and cached answers of the scratch state. The warm-up reads
    only the answers from them, and the index is never 0, which has a meaning of its own.
  mutants:
    - "await machine.apply([{ index: ⟦machine.layer.lastIndex + 1 → machine.layer.lastIndex - 1⟧, term: TERM, data }]);"
- reason: >-
    The warm-up awaits each request, and ends the leadership only after the last. So no caller is
    left to receive this error.
  mutants:
    - 'function notLeading(): QuorateError ⟦{ return new QuorateError({ code: "QUORATE_NO_LEADER", message: "the w… → {}⟧'
    - 'return new QuorateError(⟦{ code: "QUORATE_NO_LEADER", message: "the warm-up has ended" } → {}⟧);'
    - 'return new QuorateError({ code: ⟦"QUORATE_NO_LEADER" → ""⟧, message: "the warm-up has ended" });'
    - 'return new QuorateError({ code: "QUORATE_NO_LEADER", message: ⟦"the warm-up has ended" → ""⟧ });'
