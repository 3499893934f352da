// Suspends a node in a split brain: while a copy of its store (clone-detector.ts) or another cluster
// (competing-clusters.ts) could accept writes that this node never receives. A node whose files are lost
// (loop/lost-files.ts) is suspended too, unless it leads as the only voter.
//
// A suspended node neither leads nor follows. So it rejects all writes, its locks expire, and its
// readiness probe fails. Its data does not change, and it continues when the cause has ended.

import type { QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import { copyOfMember } from "../../errors.ts";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import { cloneFound, splitBrain } from "../conditions/messages.ts";
import type { MetadataStore } from "../identity/metadata.ts";
import { CloneDetector, type CloneDetectorDependencies } from "./clone-detector.ts";
import { findCompetingVoters } from "./competing-clusters.ts";

type ParticipationState = "active" | "suspended" | "quarantined";

type Dependencies = CloneDetectorDependencies & {
  readonly contacts: Contacts;
  readonly metadataStore: MetadataStore;
};

/** The longest time that a node with data is suspended at its start to look for a split brain. */
const STARTUP_CHECK_MS = 2000;
/** A longer interval is a pause of this process, in which no reply can arrive. */
const MAX_RECONCILE_GAP_MS = 300;

export class Suspension {
  readonly #dependencies: Dependencies;
  readonly #cloneDetector: CloneDetector;
  #competingVoters: readonly Contact[] = [];
  #lostFiles: Condition | undefined;
  #state: ParticipationState;
  #mayHaveAnnounced = false;
  #startupCheckRemainingMs: number;
  #reconciledAtMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#cloneDetector = new CloneDetector(dependencies);
    this.#state = this.#cloneDetector.isProbing ? "quarantined" : "active";
    this.#startupCheckRemainingMs = dependencies.identity.hasData ? STARTUP_CHECK_MS : 0;
  }

  /** True while this node must admit no message. */
  get isSuspended(): boolean {
    return this.#state !== "active";
  }

  /** True while this node may be a copy. It exchanges no announcements, so no peer accepts it. */
  get isQuarantined(): boolean {
    return this.#state === "quarantined";
  }

  /** True while {@link reconcile} must be called regularly. */
  get needsPolling(): boolean {
    return this.isSuspended || this.#cloneDetector.needsPolling;
  }

  get conditions(): readonly Condition[] {
    const { id } = this.#dependencies.loop.raft.options;
    const { addresses } = this.#cloneDetector;
    const conditions =
      this.#competingVoters.length > 0 ? [splitBrain(id, this.#competingVoters)] : [];
    if (addresses.length > 0) {
      conditions.push(cloneFound({ id, isQuarantined: this.isQuarantined }, addresses));
    }
    if (this.#lostFiles !== undefined) conditions.push(this.#lostFiles);
    return conditions;
  }

  onFilesLost(loss: QuorateError): void {
    this.#lostFiles = { ...conditionOf(loss), rejectsWrites: true };
  }

  onListening(): void {
    this.#cloneDetector.onListening();
  }

  /** Throws `QUORATE_DUPLICATE_ID` if this node has started on a copy of a running member. */
  reconcile(nowMs: number): void {
    const isCoreSuspended = this.#reconciledAtMs !== undefined && this.isSuspended;
    const elapsedMs = nowMs - (this.#reconciledAtMs ?? nowMs);
    this.#startupCheckRemainingMs -= Math.min(elapsedMs, MAX_RECONCILE_GAP_MS);
    this.#reconciledAtMs = nowMs;
    const isInStartupCheck = this.#startupCheckRemainingMs > 0;

    const mayBeClone = this.#cloneDetector.reconcile(nowMs);
    this.#stopIfClone();
    const mustQuarantine = mayBeClone || (isInStartupCheck && this.#cloneDetector.isProbing);
    this.#mayHaveAnnounced ||= !mustQuarantine;

    this.#competingVoters = this.#findCompetingVoters(nowMs);
    const mayHaveCompetitor =
      this.#competingVoters.length > 0 || (isInStartupCheck && this.#isSoleVoterAwaitingPeers());
    if (mustQuarantine) this.#state = "quarantined";
    else if (mayHaveCompetitor || this.#isSuspendedByLostFiles()) this.#state = "suspended";
    else this.#state = "active";

    if (this.#state === "active") this.#startupCheckRemainingMs = 0;
    if (this.isSuspended !== isCoreSuspended) this.#suspendOrResumeCore(nowMs);
  }

  /**
   * Rejects this store for good. Otherwise a supervisor would restart the copy until its original
   * is down for a moment, and the copy would take over without the latest writes.
   *
   * A process that has announced itself may have acknowledged writes, so it is only suspended.
   */
  #stopIfClone(): void {
    const { metadataStore } = this.#dependencies;
    const originalAt = this.#cloneDetector.originalAddress;
    if (originalAt === undefined || this.#mayHaveAnnounced) return;
    metadataStore.changeBeforeStop({ ...metadataStore.latest, originalAt });
    throw copyOfMember(originalAt);
  }

  /** No node can take over from the only voter, so it continues to serve reads and backups. */
  #isSuspendedByLostFiles(): boolean {
    if (this.#lostFiles === undefined) return false;
    const { raft } = this.#dependencies.loop;
    return !raft.isLeader || votersOf(raft.latestConfiguration.configuration).length > 1;
  }

  #findCompetingVoters(nowMs: number): readonly Contact[] {
    const { loop, identity, contacts } = this.#dependencies;
    const { clusterId, hasData } = identity;
    if (!hasData || clusterId === undefined) return [];
    const { configuration } = loop.raft.latestConfiguration;
    return findCompetingVoters({
      clusterId,
      hasSeveralVoters: votersOf(configuration).length > 1,
      listed: this.#listedPeers(),
      previous: this.#competingVoters,
      contacts,
      nowMs,
    });
  }

  /** True for a single voter until its peers reply or fail. It would elect itself before that. */
  #isSoleVoterAwaitingPeers(): boolean {
    const { identity, deployment, contacts, peers } = this.#dependencies;
    if (identity.voterCount !== 1) return false;
    if (deployment.peerDiscovery?.hasProbedAll === false) return true;
    return this.#listedPeers().some((id) => {
      const hasReplied = contacts.of(id).some(({ repliedAtMs }) => Number.isFinite(repliedAtMs));
      return !hasReplied && peers.get(id)?.failure === undefined;
    });
  }

  #listedPeers() {
    const { loop, identity, deployment } = this.#dependencies;
    const listed = deployment.peerDiscovery?.result.ids ?? identity.listedVoters;
    return listed.filter((id) => id !== loop.raft.options.id);
  }

  #suspendOrResumeCore(nowMs: number): void {
    const { loop, identity } = this.#dependencies;
    if (this.isSuspended) {
      loop.raft.suspend();
      return;
    }
    loop.raft.resume();
    if (identity.voterCount === 1) loop.raft.campaign(nowMs);
  }
}
