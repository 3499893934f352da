// Mistakes in the call layer and in its engine for tables: at least one for each rule.
import { failovers } from "../ledger/failovers.ts";
import type { DirectedMutant, Edit, Mutant } from "./mutant.ts";

function inLayer(file: string, find: string, replace: string): Edit {
  return { package: "node", file: `calls/${file}`, find, replace };
}

const PREDECESSOR_CHECK = "return isSameName(predecessor, this.lastBatch);";
const KEEP_RESULT =
  "this.#save(request, { requestHash, completion, index: 0, term: 0 }, !dependsOnRelease);";
const WITHDRAW = "withdraw(submission: Submission): boolean {";
const ABORT = "handleEvent(): void {";
const HOLD = "    this.#callers.push({ submission, completion, first, isByKey });\n";

/** Responds at once if the condition holds, instead of holding the result for its batch. */
function respondsEarly(condition: string): Edit {
  const result =
    "{ index: first?.index || 1, term: first?.term || 1, completion, replayed: false }";
  return inLayer(
    "leader/pipeline.ts",
    HOLD,
    `if (${condition}) submission.onResult(${result});\nelse ${HOLD}`,
  );
}

const mistakes: readonly Mutant[] = [
  {
    name: "rejects a call as poison because two leaders were lost",
    isFast: true,
    faults: failovers,
    edits: [inLayer("poison-guard/verdict.ts", '? "heldBack" :', '? "poison" :')],
  },
  {
    name: "applies a batch without checking its predecessor",
    isFast: true,
    edits: [inLayer("committed/committed-state.ts", PREDECESSOR_CHECK, "return true;")],
  },
  {
    name: "releases results when their proposal resolves",
    isFast: true,
    edits: [
      inLayer(
        "leader/sealed-batches.ts",
        "const onApplied = (): void => {",
        "const onApplied = (place): void => {",
      ),
      inLayer(
        "leader/sealed-batches.ts",
        "if (isLast) this.#callers.reject(name, dropped);\n      this.#inFlightBytes",
        "if (isLast) this.#callers.resolve(name, place);\n      this.#inFlightBytes",
      ),
    ],
  },
  {
    name: "does not hold rejections and errors",
    edits: [respondsEarly("first === undefined && completion[0] === 1")],
  },
  {
    name: "does not look up pending results",
    isFast: true,
    edits: [inLayer("leader/deduplicator.ts", "result ??= use.results.get(sequence);", "")],
  },
  {
    name: "does not look up pending keys",
    edits: [inLayer("leader/deduplicator.ts", "if (result !== undefined) return result;", "")],
  },
  {
    name: "does not hold the duplicate of a pending call",
    edits: [
      respondsEarly("first !== undefined"),
      // The place of a pending result is unknown. The lost result must be found, not that place.
      {
        package: "state",
        file: "protocol/result.ts",
        find: 'return { type: "ok", index, term,',
        replace: 'return { type: "ok", index: 1, term: 1,',
      },
    ],
  },
  {
    name: "does not record rejections and errors",
    edits: [
      inLayer(
        "leader/pipeline.ts",
        KEEP_RESULT,
        `if (completion[0] === 0 || dependsOnRelease) ${KEEP_RESULT}`,
      ),
    ],
  },
  {
    name: "does not record an unknown command",
    edits: [inLayer("leader/pipeline.ts", KEEP_RESULT, `if (!dependsOnRelease) ${KEEP_RESULT}`)],
  },
  {
    name: "runs a call whose result was acknowledged",
    isFast: true,
    edits: [
      inLayer("leader/deduplicator.ts", "if (sequence < acknowledgedBelow) {", "if (false) {"),
    ],
  },
  {
    name: "reports no effect after an undo",
    edits: [
      inLayer(
        "leader/sealed-batches.ts",
        "this.#callers.reject(name, () => failure);",
        "this.#callers.reject(name, dropped);",
      ),
    ],
  },
  {
    name: "reports no effect for a bundle that is still running",
    isFast: true,
    edits: [
      inLayer(
        "leader/leader.ts",
        WITHDRAW,
        `${WITHDRAW} const { pipeline } = this.#phase;
        if (pipeline?.isInBundle && pipeline.unsealed.at(-1) === submission) return true;`,
      ),
    ],
  },
  {
    name: "reports no effect for an aborted call in the open batch",
    edits: [
      inLayer(
        "callers/outgoing-call.ts",
        ABORT,
        `${ABORT} if (this.#current) this.#current.isAborted = true;`,
      ),
      inLayer(
        "leader/leader.ts",
        WITHDRAW,
        `${WITHDRAW}
        if (submission.isAborted && this.#phase.pipeline?.unsealed.includes(submission)) return true;`,
      ),
    ],
  },
  {
    name: "reports no effect for the calls that its close interrupts",
    edits: [
      inLayer(
        "callers/own-calls.ts",
        "call.reject(errorOfClose(call.withdraw()));",
        '{ call.attempts.reset(); call.reject(errorOfClose("none")); }',
      ),
    ],
  },
  {
    name: "runs a call whose key has expired on its way",
    edits: [inLayer("leader/deduplicator.ts", "beganMs < completeSinceMs", "false")],
  },
  {
    name: "lets queries see pending writes",
    edits: [
      {
        package: "state",
        file: "engine/table-engine.ts",
        find: "runQuery(query, { path, input }, { store,",
        replace: "runQuery(query, { path, input }, { store: this.#pendingState ?? store,",
      },
    ],
  },
  {
    name: "drops a newer pending write at a commit",
    edits: [
      {
        package: "state",
        file: "engine/pending-state.ts",
        find: "    return batch?.effects;",
        replace:
          "for (const write of batch?.writes ?? []) write.table.keep(write);\n" +
          "return batch?.effects;",
      },
    ],
  },
  {
    name: "does not undo after a failed proposal",
    edits: [inLayer("leader/sealed-batches.ts", "if (!this.#isClosed) this.#onFailure();", "")],
  },
  {
    name: "runs calls before the first entry of its term is applied",
    edits: [
      inLayer(
        "leader/leader.ts",
        'if (phase.type === "needsBarrier") this.#proposeBarrier();',
        'if (phase.type === "needsBarrier") { this.#proposeBarrier(); ' +
          "if (this.#origin === undefined) this.onBarrier(this.#phase.name); }",
      ),
    ],
  },
  {
    name: "counts elapsed time by the wall clock",
    edits: [
      inLayer(
        "leader/leader.ts",
        "this.#dependencies.log.activeMs() - this.#origin.activeMs",
        "Math.max(0, this.#dependencies.wallClock() - this.#origin.activeMs)",
      ),
      inLayer(
        "leader/leader.ts",
        "activeMs: log.activeMs() }",
        "activeMs: this.#dependencies.wallClock() }",
      ),
    ],
  },
  {
    name: "counts elapsed time too fast",
    edits: [
      inLayer(
        "leader/leader.ts",
        "this.#dependencies.log.activeMs() - this.#origin.activeMs",
        "1.2 * (this.#dependencies.log.activeMs() - this.#origin.activeMs)",
      ),
    ],
  },
  {
    name: "gives an expiry no revision of its own",
    edits: [inLayer("leader/pipeline.ts", "this.#revision += engine.runDue(", "engine.runDue(")],
  },
  {
    name: "does not load the kept results of a snapshot",
    edits: [
      inLayer("format/snapshot.ts", "results.save(session, reader.", "void (session, reader."),
    ],
  },
  {
    name: "forgets the kept results when another server leads",
    edits: [
      inLayer(
        "call-layer.ts",
        "    this.#committed.assembler.discard();",
        "    this.#committed.assembler.discard();\n" +
          "if (term !== this.#committed.lastBatch.term) " +
          "for (const { results } of this.#committed.results.sessions.values()) " +
          "for (const [sequence] of results.entries()) results.delete(sequence);",
      ),
    ],
  },
  {
    name: "runs a call of a session that has ended",
    edits: [
      inLayer(
        "leader/deduplicator.ts",
        'return { type: "rejected", completion: sessionUnknown(requestId) };',
        "return unknownCall;",
      ),
    ],
  },
];

export const callMutants: readonly Mutant[] = mistakes.map((mutant) => ({
  ...mutant,
  workload: "ledger",
}));

export const directedMutants: readonly DirectedMutant[] = [
  // Entries keep their order, and a barrier follows each undo. So a batch that timed out is
  // decided before its replacement exists.
  {
    name: "names the predecessor of a batch by a count",
    test: {
      file: "calls/batches.test.ts",
      title: "a batch that timed out cannot stand in for its replacement",
    },
    edits: [
      inLayer(
        "committed/committed-state.ts",
        PREDECESSOR_CHECK,
        "return predecessor.counter === this.count;",
      ),
      inLayer("committed/committed-state.ts", "  revision = 0;", "  revision = 0;\n  count = 0;"),
      inLayer(
        "committed/committed-state.ts",
        "this.lastBatch = batch.name;",
        "this.lastBatch = batch.name;\nthis.count += 1;",
      ),
      inLayer(
        "leader/pipeline.ts",
        "this.#inFlight.at(-1)?.name ?? committed.lastBatch",
        "{ term: 0, counter: committed.count + this.#inFlight.length }",
      ),
      inLayer(
        "format/snapshot.ts",
        "writer.values(FORMAT, ",
        "writer.values(FORMAT, state.count, ",
      ),
      inLayer(
        "format/snapshot.ts",
        "  state.lastBatch = ",
        "  state.count = reader.wholeNumber(0);\n  state.lastBatch = ",
      ),
    ],
  },
  // The predecessor protects the data of such a batch, and its time only falls behind.
  {
    name: "applies a batch that is logged in another term",
    test: {
      file: "calls/batches.test.ts",
      title: "a batch that enters the log in a later term than its own is skipped",
    },
    edits: [
      inLayer("committed/committed-state.ts", "if (name.term !== entry.term) return false;", ""),
    ],
  },
  // Random runs detect this mistake at once, but only because the joined bytes stop the members.
  {
    name: "joins the parts of a batch across a gap",
    test: { file: "calls/batches.test.ts", title: "a batch with a lost fragment has no effect" },
    edits: [
      inLayer(
        "format/fragments.ts",
        "previous?.position === fragment.position - 1 &&",
        "previous !== undefined &&",
      ),
    ],
  },
];
