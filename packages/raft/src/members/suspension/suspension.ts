// Keeps a node from serving while a second history could be served beside its own: by a copy of its
// store (copies.ts), or by another cluster (rivals.ts). A node whose files are lost
// (loop/lost-files.ts) is suspended too, until it stops.
//
// A suspended node neither leads nor follows. So every entrance rejects writes, locks expire, and
// the readiness probe fails. Its data does not change, and it continues when the danger has ended.

import type { QuorateError } from "@quorate/contracts";
import { conditionOf } from "@quorate/contracts/internal";
import { votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import { copyOfMember } from "../../errors.ts";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import { copies, forked } from "../conditions/messages.ts";
import type { MetadataStore } from "../identity/metadata.ts";
import { Copies, type CopiesDependencies } from "./copies.ts";
import { rivalsOf } from "./rivals.ts";

type Dependencies = CopiesDependencies & {
  readonly contacts: Contacts;
  readonly metadataStore: MetadataStore;
};

/** How long a starting node waits for addresses that neither respond nor refuse the connection. */
const FIRST_LOOK_MS = 2000;
/** A longer time between two reviews is a pause of this process, in which no response arrives. */
const MAX_STEP_MS = 300;

export class Suspension {
  readonly #dependencies: Dependencies;
  readonly #copies: Copies;
  #rivals: readonly Contact[] = [];
  #loss: Condition | undefined;
  #isSuspended = false;
  #isMuted: boolean;
  /** True once this process may have sent an announcement. */
  #hasSpoken = false;
  /** The rest of {@link FIRST_LOOK_MS}. */
  #firstLookMs: number;
  #reviewedAtMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#copies = new Copies(dependencies);
    this.#isMuted = this.#copies.isSearching;
    this.#firstLookMs = dependencies.identity.hasData ? FIRST_LOOK_MS : 0;
  }

  /** True while this node must admit no message. */
  get isSuspended(): boolean {
    return this.#isSuspended;
  }

  /**
   * True while this node may be a copy. It sends no announcement, so no peer takes it for the
   * member.
   */
  get isMuted(): boolean {
    return this.#isMuted;
  }

  /** True while {@link review} must be called regularly. */
  get isUnsettled(): boolean {
    return this.#isSuspended || this.#copies.isUnsettled;
  }

  get conditions(): readonly Condition[] {
    const { id } = this.#dependencies.loop.raft.options;
    const { addresses } = this.#copies;
    const conditions = this.#rivals.length > 0 ? [forked(id, this.#rivals)] : [];
    if (addresses.length > 0) {
      conditions.push(copies({ id, isSuspended: this.#isMuted }, addresses));
    }
    if (this.#loss !== undefined) conditions.push(this.#loss);
    return conditions;
  }

  onFilesLost(loss: QuorateError): void {
    this.#loss = { ...conditionOf(loss), rejectsWrites: true };
  }

  onListening(): void {
    this.#copies.onListening();
  }

  /** Throws `QUORATE_DUPLICATE_ID` if this node has started on a copy of a running member. */
  review(nowMs: number): void {
    this.#firstLookMs -= Math.min(nowMs - (this.#reviewedAtMs ?? nowMs), MAX_STEP_MS);
    this.#reviewedAtMs = nowMs;
    const isStarting = this.#firstLookMs > 0;

    const yieldsToCopy = this.#copies.review(nowMs);
    this.#stopIfCopy();
    this.#isMuted = yieldsToCopy || (isStarting && this.#copies.isSearching);
    this.#hasSpoken ||= !this.#isMuted;

    this.#rivals = this.#findRivals(nowMs);
    const mayHaveRival = this.#rivals.length > 0 || (isStarting && this.#awaitsReplies());
    const isSuspended = this.#isMuted || mayHaveRival || this.#yieldsAfterLoss();
    if (!isSuspended) this.#firstLookMs = 0;
    if (isSuspended !== this.#isSuspended) this.#change(isSuspended, nowMs);
  }

  /**
   * Rejects this store for good. Otherwise a supervisor would restart the copy until its original
   * is down for a moment, and the copy would take over without the latest writes.
   *
   * A process that has spoken may have acknowledged writes of its own, so it is only suspended.
   */
  #stopIfCopy(): void {
    const { metadataStore } = this.#dependencies;
    const originalAt = this.#copies.addressOfOriginal;
    if (originalAt === undefined || this.#hasSpoken) return;
    metadataStore.changeAtOnce({ ...metadataStore.latest, originalAt });
    throw copyOfMember(originalAt);
  }

  /** No node can take over from the only voter, so it continues to serve reads and backups. */
  #yieldsAfterLoss(): boolean {
    if (this.#loss === undefined) return false;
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

  /** True for a single voter that has not heard all listed nodes. It would elect itself at once. */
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
    const listed = deployment.peerDiscovery?.result.ids ?? identity.listed;
    return listed.filter((id) => id !== loop.raft.options.id);
  }

  #change(isSuspended: boolean, nowMs: number): void {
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
