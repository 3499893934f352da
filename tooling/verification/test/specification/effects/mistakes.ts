// For each rule of the layer, a mistake that breaks it in the code and in the specification.
import type { Mistake } from "../../../src/specification/planted.ts";

const CALLS = "packages/node/src/calls";
const ENGINE = "packages/state/src/engine";
const RESPOND_AT_ONCE = `{
  submission.onResult({ index: 1, term: 1, completion, replayed: false });
  return "responded";
}`;

export const mistakesInCode: Readonly<Record<string, Mistake>> = {
  "the predecessor is not checked": {
    file: `${CALLS}/committed/committed-state.ts`,
    correct: "return isSameName(predecessor, this.lastBatch);",
    wrong: "return true;",
  },
  "an undo lets names repeat": {
    file: `${CALLS}/leader/leader.ts`,
    correct: "phase.proposer.close();",
    wrong: `phase.proposer.close();
      this.#counter = this.#dependencies.committed.lastBatch.counter + 1;`,
  },
  "a skipped batch gets a response": {
    file: `${CALLS}/call-layer.ts`,
    correct: "if (!isAccepted) return undefined;",
    wrong: "if (!isAccepted) return this.#callers.resolve(batch.name, entryId);",
  },
  "a rejection is not held": {
    file: `${CALLS}/leader/pipeline.ts`,
    correct: "!dependsOnRelease);",
    wrong: `!dependsOnRelease); this.mustSeal = true; if (completion[0] === 1) ${RESPOND_AT_ONCE}`,
  },
  "pending results are not looked up": {
    file: `${CALLS}/leader/deduplicator.ts`,
    correct: "result ??= use.results.get(sequence);",
    wrong: "",
  },
  "the duplicate of a pending call is not held": {
    file: `${CALLS}/leader/pipeline.ts`,
    correct: "return this.#hold(submission, completion, lookup);",
    wrong: `if (result.index === 0) ${RESPOND_AT_ONCE}
      return this.#hold(submission, completion, lookup);`,
  },
  "a rejection is not recorded": {
    file: `${CALLS}/leader/pipeline.ts`,
    correct: "this.#save(request, { requestHash, completion, index",
    wrong: "if (completion[0] === 0) this.#save(request, { requestHash, completion, index",
  },
  "an unknown command is not recorded": {
    file: `${CALLS}/leader/pipeline.ts`,
    correct: "if (requestId !== undefined) this.deduplicator.saveById(requestId, result);",
    wrong: "if (isFinal) this.deduplicator.saveById(requestId, result);",
  },
  "an acknowledged number runs again": {
    file: `${CALLS}/leader/deduplicator.ts`,
    correct: "if (sequence < acknowledgedBelow) {",
    wrong: "if (false) {",
  },
  "a timeout is reported as no effect": {
    file: `${CALLS}/leader/sealed-batches.ts`,
    correct: "this.#callers.reject(name, () => failure);",
    wrong: "this.#callers.reject(name, dropped);",
  },
  "a query sees pending writes": {
    file: `${ENGINE}/table-engine.ts`,
    correct: "runQuery(query, { path, input }, { store,",
    wrong: "runQuery(query, { path, input }, { store: this.#pending,",
  },
  "a commit removes newer pending writes": {
    file: `${ENGINE}/pending-state.ts`,
    correct: "for (const write of writes) write.table.keep(write);",
    wrong: "",
  },
  "a failed proposal causes no undo": {
    file: `${CALLS}/leader/sealed-batches.ts`,
    correct: "if (!this.#isClosed) this.#onFailure();",
    wrong: "",
  },
  "a foreign batch causes no undo": {
    file: `${CALLS}/call-layer.ts`,
    correct: "if (pending === undefined || !isAccepted) leader?.undo();",
    wrong: "if (!isAccepted) leader?.undo();",
  },
  "a batch that is logged in a later term is applied": {
    file: `${CALLS}/committed/committed-state.ts`,
    correct: "if (name.term !== entry.term) return false;",
    wrong: "",
  },
  "a leader runs calls after the barrier of another leader": {
    file: `${CALLS}/leader/leader.ts`,
    correct: " || !isSameName(name, this.#phase.name)) return;",
    wrong: ") return;",
  },
};

/** With the mistake, this `scenario` of scenarios.qnt `violates` this property. */
type MistakeInSpecification = Mistake & { readonly violates: string; readonly scenario: string };

export const mistakesInSpecification: Readonly<Record<string, MistakeInSpecification>> = {
  "the predecessor is not checked": {
    file: "replica.qnt",
    correct: "batch.predecessor == state.lastBatch and ",
    wrong: "",
    violates: "serialState",
    scenario: "lostPredecessor",
  },
  "an undo lets names repeat": {
    file: "leader.qnt",
    correct: "name: m.nextName(),",
    wrong: "name: { term: m.term, counter: m.ahead().lastBatch.counter + 1 },",
    violates: "serialState",
    scenario: "lateBatch",
  },
  "a skipped batch gets a response": {
    file: "leader.qnt",
    correct: "response => { ...response, completion: Dropped }",
    wrong: "response => response",
    violates: "serialResults",
    scenario: "lostPredecessor",
  },
  "a rejection is not held": {
    file: "leader.qnt",
    correct: "{ ...m, open: { ...m.open, held: m.open.held.append(response) } }",
    wrong: `{ ...m, open: { ...m.open, held: m.open.held.append(response) },
      released: if (response.completion == Rejected) [response] else [] }`,
    violates: "noEffectIsTrue",
    scenario: "lostRejection",
  },
  "pending results are not looked up": {
    file: "leader.qnt",
    correct: "val earlier = state.effectsOf(call)",
    wrong: "val earlier = m.committed.effectsOf(call)",
    violates: "atMostOnce",
    scenario: "pendingDuplicate",
  },
  "a rejection is not recorded": {
    file: "replica.qnt",
    correct: "state.kept.union(Set(effect))",
    wrong: "state.kept.union(Set(effect)).filter(e => e.completion != Rejected)",
    violates: "noEffectIsTrue",
    scenario: "rejectedDuplicate",
  },
  "an acknowledged number runs again": {
    file: "leader.qnt",
    correct: "call.number < state.acknowledged.get(call.session)",
    wrong: "false",
    violates: "atMostOnce",
    scenario: "acknowledgedDuplicate",
  },
  "a timeout is reported as no effect": {
    file: "leader.qnt",
    correct: "if (isRejected) Dropped else Unknown",
    wrong: "Dropped",
    violates: "noEffectIsTrue",
    scenario: "lateBatch",
  },
  "a query sees pending writes": {
    file: "leader.qnt",
    correct: "Values = m.committed.values",
    wrong: "Values = m.ahead().values",
    violates: "noDirtyRead",
    scenario: "lostPredecessor",
  },
  "a failed proposal causes no undo": {
    file: "leader.qnt",
    correct: "failed.undo()",
    wrong: "failed",
    violates: "noHopelessWait",
    scenario: "lostPredecessor",
  },
};
