// Tracks a node's participation state (see ../README.md for the diagram).
//
// To avoid a split brain, a node is `quarantined` while it may be a clone (clone-detector.ts), and
// `suspended` while a competing cluster could accept writes that it would never see
// (competing-clusters.ts). It's also `suspended` if its files have been lost (loop/lost-files.ts),
// unless it leads as the sole voter.
//
// In either state the node neither leads nor follows, so it rejects writes, its locks expire and
// its readiness probe fails. Its data is left untouched, and it becomes `active` again once the
// cause goes away. Lost files are the exception, as that lasts until the node stops.
//
// An `active` node can also be *held* while its log is behind the archive (witness/catch-up.ts).
// That suspends the core, so the node can't become leader in any way, but it still votes and
// follows a leader, which is how it catches up.

import type { QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import { copyOfMember } from "../../errors.ts";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import { cloneFound, splitBrain } from "../conditions/messages.ts";
import type { Advice } from "../conditions/no-leader.ts";
import type { MetadataStore } from "../identity/metadata.ts";
import { CloneDetector, type CloneDetectorDependencies } from "./clone-detector.ts";
import { findCompetingVoters } from "./competing-clusters.ts";

/**
 * - `active`: the node takes part in Raft as usual.
 * - `suspended`: the core is suspended, but the node still exchanges announcements.
 * - `quarantined`: the core is suspended, and the node doesn't exchange announcements either.
 */
type ParticipationState = "active" | "suspended" | "quarantined";

type Dependencies = CloneDetectorDependencies & {
  readonly contacts: Contacts;
  readonly metadataStore: MetadataStore;
  readonly holdOfWitness: () => Advice | undefined;
};

/** The longest that a node with data waits at startup to look for clones and competing clusters. */
const STARTUP_CHECK_MS = 2000;
/**
 * A longer gap between passes means that the process was paused and couldn't receive replies, so
 * the extra time doesn't count towards the startup check.
 */
const MAX_RECONCILE_GAP_MS = 300;

export class Suspension {
  readonly #dependencies: Dependencies;
  readonly #cloneDetector: CloneDetector;
  #competingVoters: readonly Contact[] = [];
  #lostFiles: Condition | undefined;
  #state: ParticipationState;
  /** The core always starts unsuspended, even if the node starts out `quarantined` or held. */
  #coreState: "free" | "held" | "suspended" = "free";
  #mayHaveAnnounced = false;
  #startupCheckRemainingMs: number;
  #reconciledAtMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#cloneDetector = new CloneDetector(dependencies);
    this.#state = this.#cloneDetector.isProbing ? "quarantined" : "active";
    this.#startupCheckRemainingMs = dependencies.identity.hasData ? STARTUP_CHECK_MS : 0;
  }

  /**
   * True if the node is `suspended` or `quarantined`. It mustn't admit messages in either state.
   */
  get isSuspended(): boolean {
    return this.#state !== "active";
  }

  /**
   * True while the node may be a clone. It doesn't exchange announcements, so no peer accepts it.
   */
  get isQuarantined(): boolean {
    return this.#state === "quarantined";
  }

  /** True if {@link reconcile} needs to be called periodically. */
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

  /** Updates the participation state. Throws `QUORATE_DUPLICATE_ID` if this node is a clone. */
  reconcile(nowMs: number): void {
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
    this.#suspendOrResumeCore(nowMs);
  }

  /**
   * Stops a clone and marks its store so that it can't start again. Otherwise a supervisor would
   * keep restarting it until the original happened to be down, and it would take over without the
   * latest writes.
   *
   * A process that has already announced itself may have acknowledged writes, so it stays
   * `quarantined` instead.
   */
  #stopIfClone(): void {
    const { metadataStore } = this.#dependencies;
    const originalAt = this.#cloneDetector.originalAddress;
    if (originalAt === undefined || this.#mayHaveAnnounced) return;
    metadataStore.markUnusable({ originalAt });
    throw copyOfMember(originalAt);
  }

  /** A sole voter has nobody to fail over to, so it stays `active` to serve reads and backups. */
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

  /**
   * True if this node is the sole voter and some peers have neither replied nor failed. Without
   * this wait, it would elect itself before it could discover a competing cluster.
   */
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
    const { loop, identity, holdOfWitness } = this.#dependencies;
    const previous = this.#coreState;
    if (this.isSuspended) this.#coreState = "suspended";
    else this.#coreState = holdOfWitness() === undefined ? "free" : "held";
    if (this.#coreState === previous) return;
    if (this.#coreState !== "free") {
      loop.raft.suspend();
      return;
    }
    loop.raft.resume();
    if (identity.voterCount === 1) loop.raft.campaign(nowMs);
  }
}
