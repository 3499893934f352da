// Stops a node whose records differ from those of a majority.
//
// A follower notices that its hash differs from the leader's, but either of the two may be wrong.
// So it asks all voters for their hashes at one revision. The request has its own hash, so that a
// wrong leader learns of the difference, and asks too. A node stops only itself.
//
// A node that has received a snapshot has the records of its leader, right or wrong. If it counted,
// a wrong leader and its copy would stop the only intact node. So a copy counts only after all
// other voters have agreed with it once. A snapshot does not say where its records came from, so a
// node that starts from its own snapshot is a copy too.

import { QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { LeaderChanges } from "../leader-changes.ts";
import { aboutOf, ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "./node-parts.ts";

type Sample = { readonly revision: number; readonly hash: string };
type Report = { readonly hash: string; readonly isCopy: boolean };

/** The time that the other voters get to apply a revision, before they are asked about it. */
const CATCH_UP_MS = 250;
const TIMEOUT_MS = 1000;
const sampleSchema = schema.object<Sample>({ revision: schema.count, hash: schema.text });
const reportSchema = schema.object<Report>({ hash: schema.text, isCopy: schema.flag });

export class DivergenceCheck {
  readonly #parts: NodeParts;
  readonly #leaderChanges: LeaderChanges;
  #isRunning = false;
  /** True from a snapshot until all other voters have agreed with this node. */
  #isCopy = false;

  constructor(parts: NodeParts, leaderChanges: LeaderChanges) {
    this.#parts = parts;
    this.#leaderChanges = leaderChanges;
    const { tables } = parts.machine;
    const onCommit = (): void => {
      if (tables.divergence !== undefined) void this.#run();
    };
    const onReplaced = (): void => {
      // Before the first write, there is no record that could be wrong, and no hash to compare.
      this.#isCopy = tables.lastRevision > 0;
      if (this.#isCopy) void this.#run();
    };
    tables.subscribe({ onCommit, onReplaced });
    if (parts.machine.isFromSnapshot) onReplaced();
    onCommit();
  }

  /** Responds with this node's hash at the revision of a sample, or with null. */
  respond(request: Uint8Array): Report | null {
    // `aboutOf` validates the value.
    const sample = aboutOf(request, sampleSchema) as Sample | undefined;
    const hash = sample && this.#parts.machine.tables.hashAt(sample.revision);
    if (hash === undefined) return null;
    if (hash !== sample?.hash) void this.#run();
    return { hash, isCopy: this.#isCopy };
  }

  /** Repeats while the doubt lasts, because the deciding voter may be down at first. */
  async #run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const { machine, clock, ending } = this.#parts;
    const { tables } = machine;
    do {
      const sample = { revision: tables.lastRevision, hash: tables.hash };
      await this.#leaderChanges.pause(clock, CATCH_UP_MS, ending.signal);
      if (ending.signal.aborted) return;
      await this.#compare(sample);
    } while ((tables.divergence !== undefined || this.#isCopy) && !ending.signal.aborted);
    this.#isRunning = false;
  }

  async #compare(sample: Sample): Promise<void> {
    const { id, raft, peers, machine } = this.#parts;
    const { voters } = raft.currentStatus().configuration;
    const others = voters.filter((voter) => voter !== id);
    const request = { type: callTypes.stateHash, about: sample, timeoutMs: TIMEOUT_MS };
    const reports = await Promise.all(
      others.map((to) => ask<Report>(peers, { ...request, to, expected: reportSchema })),
    );
    // A snapshot may have replaced the state meanwhile.
    if (machine.tables.hashAt(sample.revision) !== sample.hash) return;
    if (reports.every((report) => report?.hash === sample.hash)) this.#isCopy = false;
    const hashes = reports.map((report) => (report?.isCopy === false ? report.hash : undefined));
    for (const hash of new Set(hashes)) {
      if (hash === undefined || hash === sample.hash) continue;
      const witnesses = others.filter((_, at) => hashes[at] === hash);
      // A single voter is a majority, but it is no more credible than its learner.
      const isMajority = witnesses.length > Math.max(1, voters.length / 2);
      if (isMajority) raft.fail(outvoted(id, sample, witnesses));
    }
  }
}

function outvoted(id: NodeId, sample: Sample, witnesses: readonly NodeId[]): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message:
      `at revision ${sample.revision}, the records of ${id} differ from those of ` +
      `${witnesses.join(" and ")}, which agree and are a majority`,
    hint: "check the memory of the machine; then move the data directory aside, and start again",
    details: { ...sample, witnesses },
  });
}
