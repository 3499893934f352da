// Suspends a node in a split brain: while a copy of its store (copies.ts) or another cluster
// (rivals.ts) could accept writes that this node never receives. A node whose files are lost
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
import { copies, splitBrain } from "../conditions/messages.ts";
import type { MetadataStore } from "../identity/metadata.ts";
import { Copies, type CopiesDependencies } from "./copies.ts";
import { rivalsOf } from "./rivals.ts";

type Dependencies = CopiesDependencies & {
  readonly contacts: Contacts;
  readonly metadataStore: MetadataStore;
};

/** The longest time that a node with data is suspended at its start to look for a split brain. */
const START_WAIT_MS = 2000;
/** A longer interval is a pause of this process, in which no reply can arrive. */
const MAX_REVIEW_INTERVAL_MS = 300;

export class Suspension {
  readonly #dependencies: Dependencies;
  readonly #copies: Copies;
  #rivals: readonly Contact[] = [];
  #lostFiles: Condition | undefined;
  #isSuspended = false;
  #isMuted: boolean;
  #mayHaveAnnounced = false;
  #remainingStartWaitMs: number;
  #reviewedAtMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#copies = new Copies(dependencies);
    this.#isMuted = this.#copies.isSearching;
    this.#remainingStartWaitMs = dependencies.identity.hasData ? START_WAIT_MS : 0;
  }

  /** True while this node must admit no message. */
  get isSuspended(): boolean {
    return this.#isSuspended;
  }

  /** True while this node may be a copy. It exchanges no announcements, so no peer accepts it. */
  get isMuted(): boolean {
    return this.#isMuted;
  }

  /** True while {@link review} must be called regularly. */
  get needsPolling(): boolean {
    return this.#isSuspended || this.#copies.needsPolling;
  }

  get conditions(): readonly Condition[] {
    const { id } = this.#dependencies.loop.raft.options;
    const { addresses } = this.#copies;
    const conditions = this.#rivals.length > 0 ? [splitBrain(id, this.#rivals)] : [];
    if (addresses.length > 0) {
      conditions.push(copies({ id, isSuspended: this.#isMuted }, addresses));
    }
    if (this.#lostFiles !== undefined) conditions.push(this.#lostFiles);
    return conditions;
  }

  onFilesLost(loss: QuorateError): void {
    this.#lostFiles = { ...conditionOf(loss), rejectsWrites: true };
  }

  onListening(): void {
    this.#copies.onListening();
  }

  /** Throws `QUORATE_DUPLICATE_ID` if this node has started on a copy of a running member. */
  review(nowMs: number): void {
    const elapsedMs = nowMs - (this.#reviewedAtMs ?? nowMs);
    this.#remainingStartWaitMs -= Math.min(elapsedMs, MAX_REVIEW_INTERVAL_MS);
    this.#reviewedAtMs = nowMs;
    const isStarting = this.#remainingStartWaitMs > 0;

    const mayBeCopy = this.#copies.review(nowMs);
    this.#stopIfCopy();
    this.#isMuted = mayBeCopy || (isStarting && this.#copies.isSearching);
    this.#mayHaveAnnounced ||= !this.#isMuted;

    this.#rivals = this.#findRivals(nowMs);
    const mayHaveRival = this.#rivals.length > 0 || (isStarting && this.#awaitsReplies());
    const isSuspended = this.#isMuted || mayHaveRival || this.#isSuspendedByLostFiles();
    if (!isSuspended) this.#remainingStartWaitMs = 0;
    if (isSuspended !== this.#isSuspended) this.#setSuspended(isSuspended, nowMs);
  }

  /**
   * Rejects this store for good. Otherwise a supervisor would restart the copy until its original
   * is down for a moment, and the copy would take over without the latest writes.
   *
   * A process that has announced itself may have acknowledged writes, so it is only suspended.
   */
  #stopIfCopy(): void {
    const { metadataStore } = this.#dependencies;
    const originalAt = this.#copies.addressOfOriginal;
    if (originalAt === undefined || this.#mayHaveAnnounced) return;
    metadataStore.changeAtOnce({ ...metadataStore.latest, originalAt });
    throw copyOfMember(originalAt);
  }

  /** No node can take over from the only voter, so it continues to serve reads and backups. */
  #isSuspendedByLostFiles(): boolean {
    if (this.#lostFiles === undefined) return false;
    const { raft } = this.#dependencies.loop;
    return !raft.isLeader || votersOf(raft.latestConfiguration.configuration).length > 1;
  }

  #findRivals(nowMs: number): readonly Contact[] {
    const { loop, identity, contacts } = this.#dependencies;
    const { clusterId, hasData } = identity;
    if (!hasData || clusterId === undefined) return [];
    const { configuration } = loop.raft.latestConfiguration;
    return rivalsOf({
      clusterId,
      hasSeveralVoters: votersOf(configuration).length > 1,
      listed: this.#listedOthers(),
      rivals: this.#rivals,
      contacts,
      nowMs,
    });
  }

  /** True for a single voter until its peers reply or fail. It would elect itself before that. */
  #awaitsReplies(): boolean {
    const { identity, deployment, contacts, peers } = this.#dependencies;
    if (identity.voterCount !== 1) return false;
    if (deployment.peerDiscovery?.hasProbedAll === false) return true;
    return this.#listedOthers().some((id) => {
      const hasReplied = contacts.of(id).some(({ repliedAtMs }) => Number.isFinite(repliedAtMs));
      return !hasReplied && peers.get(id)?.failure === undefined;
    });
  }

  #listedOthers() {
    const { loop, identity, deployment } = this.#dependencies;
    const listed = deployment.peerDiscovery?.result.ids ?? identity.listedVoters;
    return listed.filter((id) => id !== loop.raft.options.id);
  }

  #setSuspended(isSuspended: boolean, nowMs: number): void {
    const { loop, identity } = this.#dependencies;
    this.#isSuspended = isSuspended;
    if (isSuspended) {
      loop.raft.suspend();
      return;
    }
    loop.raft.resume();
    if (identity.voterCount === 1) loop.raft.campaign(nowMs);
  }
}
