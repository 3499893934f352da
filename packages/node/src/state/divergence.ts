// Stops a node whose records have diverged from the majority's.
//
// A follower can see that its hash differs from the leader's, but not which of them is wrong, so it
// asks every voter for its hash at the same revision. The request includes the follower's own hash,
// so that a corrupted leader also notices the mismatch and runs the same check. A node only ever
// stops itself.
//
// A node that was restored from a snapshot is a *copy*: it has its leader's records, whether or not
// they're correct. If copies were counted, a corrupted leader and its copy could outvote the only
// healthy node, so a copy is ignored until all the other voters have agreed with it once. Snapshots
// don't record where their data came from, so a node that starts from its own snapshot is also
// treated as a copy.

import { QuorateError } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { LeaderChanges } from "../leader-changes.ts";
import { aboutOf, ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "./node-parts.ts";

type Sample = { readonly revision: number; readonly hash: string };
type Report = { readonly hash: string; readonly isCopy: boolean };

/** How long to give the other voters to apply a revision before asking for their hash of it. */
const CATCH_UP_MS = 250;
const TIMEOUT_MS = 1000;
const sampleSchema = schema.object<Sample>({ revision: schema.count, hash: schema.text });
const reportSchema = schema.object<Report>({ hash: schema.text, isCopy: schema.flag });

export class DivergenceCheck {
  readonly #parts: NodeParts;
  readonly #leaderChanges: LeaderChanges;
  #isRunning = false;
  /**
   * Set when the state is restored from a snapshot, and cleared once all the other voters have
   * agreed with this node's hash.
   */
  #isCopy = false;

  constructor(parts: NodeParts, leaderChanges: LeaderChanges) {
    this.#parts = parts;
    this.#leaderChanges = leaderChanges;
    const { tables } = parts.machine;
    const onCommit = (): void => {
      if (tables.divergence !== undefined) void this.#run();
    };
    const onReplaced = (): void => {
      // Before the first write there are no records that could be wrong, and no hash to compare.
      this.#isCopy = tables.lastRevision > 0;
      if (this.#isCopy) void this.#run();
    };
    tables.subscribe({ onCommit, onReplaced });
    if (parts.machine.isFromSnapshot) onReplaced();
    onCommit();
  }

  /** Returns this node's hash at the requested revision, or null if it isn't available. */
  respond(request: Uint8Array): Report | null {
    // The cast is safe because `aboutOf` validates the value against the schema.
    const sample = aboutOf(request, sampleSchema) as Sample | undefined;
    const hash = sample && this.#parts.machine.tables.hashAt(sample.revision);
    if (hash === undefined) return null;
    if (hash !== sample?.hash) void this.#run();
    return { hash, isCopy: this.#isCopy };
  }

  /**
   * Keeps comparing hashes until the question is settled, because the voter that would break the
   * tie may be down at first.
   */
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
    // A snapshot may have replaced the state while we were waiting for responses.
    if (machine.tables.hashAt(sample.revision) !== sample.hash) return;
    if (reports.every((report) => report?.hash === sample.hash)) this.#isCopy = false;
    const hashes = reports.map((report) => (report?.isCopy === false ? report.hash : undefined));
    for (const hash of new Set(hashes)) {
      if (hash === undefined || hash === sample.hash) continue;
      const witnesses = others.filter((_, at) => hashes[at] === hash);
      // Require at least two nodes to agree. A sole voter is a majority, but it's no more likely to
      // be right than its learner.
      const isMajority = witnesses.length > Math.max(1, voters.length / 2);
      if (isMajority) raft.fail(outvoted(id, sample, witnesses));
    }
  }
}

function outvoted(id: NodeId, sample: Sample, witnesses: readonly NodeId[]): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message:
      `at revision ${sample.revision}, the records on node "${id}" differ from those on ` +
      `${witnesses.join(" and ")}, which agree with each other and form a majority`,
    hint:
      "check the host for faulty memory, then move the data " +
      "directory aside and restart the node",
    details: { ...sample, witnesses },
  });
}
