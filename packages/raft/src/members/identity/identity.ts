// Tracks a node's membership state, its cluster ID and its store's generation. While the store is
// empty, the rules in bootstrap/bootstrap.ts decide whether the node joins an existing cluster or
// creates a new one. See ../README.md for the state diagram.

import type { Random } from "@quorate/contracts";
import type { Configuration, NodeId } from "@quorate/core";
import { incarnationOf, votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import type { Loop } from "../../loop/loop.ts";
import { type Introduction, isSameList, type Stage } from "../announcements/announcement.ts";
import type { Contact, Contacts } from "../announcements/contacts.ts";
import {
  type ArchiveWaitReason,
  clusterIdToAdopt,
  type EmptyNode,
  isClusterGone,
  isNotAdded,
  newInitialVoters,
  type WaitReason,
  waitReasonOfInitialVoters,
  ownWaitReason,
  waitEndMs,
} from "../bootstrap/bootstrap.ts";
import { permissionAt } from "../bootstrap/bootstrap-until.ts";
import { FIRST_ELECTION_MS, LatestVote } from "../bootstrap/initial-voters.ts";
import { notBootstrapped } from "../conditions/no-leader.ts";
import { WaitDebouncer } from "../conditions/wait-debouncer.ts";
import type { Deployment } from "../peers/deployment.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import type { Descent } from "./descent.ts";
import { withCommittedIndex } from "./lost-writes.ts";
import type { MetadataStore } from "./metadata.ts";
import { randomId } from "./random-id.ts";
import { withNewGeneration } from "./store-history.ts";

export type IdentityOptions = {
  readonly incarnation: string;
  readonly bootstrapUntilMs: number | undefined;
  /** Returns the Unix time in milliseconds. */
  readonly wallClock: () => number;
  readonly random: Random;
  /** True while the node is writing a snapshot chunk from the leader or installing the snapshot. */
  readonly isReceivingSnapshot: () => boolean;
  readonly waitReasonOfArchive: () => ArchiveWaitReason | undefined;
};

/**
 * - `waiting`: the store is empty, and the node can neither join a cluster nor bootstrap one yet.
 * - `bootstrap`: the store is empty, and the node can vote in a new cluster's first election.
 * - `joining`: the store is empty, but the node has adopted an existing cluster's ID.
 * - `member`: the store has durable data. The node never leaves this state.
 */
type MembershipState = "waiting" | "bootstrap" | "joining" | "member";

type Dependencies = IdentityOptions & {
  readonly loop: Loop;
  readonly metadataStore: MetadataStore;
  readonly contacts: Contacts;
  readonly peers: PeerRegistry;
  readonly deployment: Deployment;
};

/**
 * How often a running node starts a new generation. Peers may not be able to detect a copy of the
 * store that's more recent than this.
 */
const GENERATION_INTERVAL_MS = 60_000;
/** How long after its last chunk we assume that a snapshot transfer is still in progress. */
const SNAPSHOT_CHUNK_TIMEOUT_MS = 3000;

export class Identity {
  readonly #dependencies: Dependencies;
  readonly #startedAtMs: number;
  readonly #hasStartedWithData: boolean;
  readonly #latestVote = new LatestVote();
  readonly #waits = new WaitDebouncer();
  #state: MembershipState = "waiting";
  #hasData = false;
  #snapshotChunkAtMs = Number.NEGATIVE_INFINITY;
  #isBootstrapAllowed = false;
  #isNotAdded = false;
  #peerThatHadData: Contact | undefined;
  #nextGenerationMs: number;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#startedAtMs = dependencies.loop.clock.now();
    this.#hasStartedWithData = this.hasData;
    this.#nextGenerationMs = this.#startedAtMs + GENERATION_INTERVAL_MS;
  }

  /** The membership state as it's announced to peers, who see `joining` as `waiting`. */
  get stage(): Stage {
    return this.#state === "joining" ? "waiting" : this.#state;
  }

  /**
   * True once the log has an entry, even if it isn't on disk yet. This fixes the cluster ID, and
   * the node becomes a `member` as soon as the entry is durable.
   */
  get hasData(): boolean {
    this.#hasData ||= this.#dependencies.loop.raft.status().lastIndex > 0;
    return this.#hasData;
  }

  /** Always true if the node started with data, because the commit index is lost on restart. */
  get mayHaveCommitted(): boolean {
    return this.#hasStartedWithData || this.#dependencies.loop.raft.status().commitIndex > 0;
  }

  /** The number of voters in the cluster, or undefined if this store isn't one of them. */
  get voterCount(): number | undefined {
    const { loop, incarnation } = this.#dependencies;
    const { id } = loop.raft.options;
    const { configuration } = loop.raft.latestConfiguration;
    const voters = votersOf(configuration);
    const isOwnStore = (incarnationOf(configuration, id) ?? incarnation) === incarnation;
    return this.hasData && isOwnStore && voters.includes(id) ? voters.length : undefined;
  }

  /**
   * The cluster ID that incoming messages must match, or undefined while a new one is being saved.
   */
  get clusterId(): string | undefined {
    const { latest, durable } = this.#dependencies.metadataStore;
    return latest.clusterId === durable.clusterId ? durable.clusterId : undefined;
  }

  /** The voters in the `members` option or, with `peers`, the initial voters this node chose. */
  get listedVoters(): readonly NodeId[] {
    const { loop, metadataStore, deployment } = this.#dependencies;
    if (deployment.peerDiscovery !== undefined) return metadataStore.durable.choice ?? [];
    return loop.raft.options.configuration.voters;
  }

  /** Why this node isn't bootstrapping, or undefined if it has a cluster or is about to get one. */
  get notBootstrapped(): Condition | undefined {
    return this.#waits.current;
  }

  /** True if empty nodes with our options could bootstrap through DNS or a broker right now. */
  get mayBootstrapThroughDns(): boolean {
    const isDns = this.#dependencies.deployment.discovered?.isDns === true;
    return isDns && this.#permission() === "granted";
  }

  get isWaitingToBeAdded(): boolean {
    return this.#isNotAdded && !this.hasData;
  }

  /** Explains why the store is still empty, once startup has taken longer than usual. */
  conditions(): readonly Condition[] {
    return this.#waits.conditions;
  }

  introduction(): Introduction {
    const { loop, metadataStore, deployment } = this.#dependencies;
    const { clusterId, descent, history, choice } = metadataStore.durable;
    const announcesChoice = this.#state !== "member" && deployment.peerDiscovery !== undefined;
    return {
      clusterId,
      descent,
      stage: this.stage,
      history,
      initialVoters: this.#initialVoters(),
      choice: announcesChoice ? choice : undefined,
      address: deployment.ownAddress,
      configurationIndex: loop.raft.latestConfiguration.index,
    };
  }

  /**
   * Returns the initial voters that each node would bootstrap with if it lost its disk. The core
   * uses this to reject voter changes that would allow those nodes to create a second cluster.
   */
  initialVotersByMember(): ReadonlyMap<NodeId, readonly NodeId[]> {
    const { loop, metadataStore, deployment } = this.#dependencies;
    const { configuration } = loop.raft.latestConfiguration;
    const byMember = new Map<NodeId, readonly NodeId[]>();
    const note = (id: NodeId, initialVoters: readonly NodeId[] | undefined): void => {
      if (initialVoters === undefined) byMember.delete(id);
      else byMember.set(id, initialVoters);
    };
    // Skip nodes whose address has been taken over, because they'll never update their reports.
    const peers = metadataStore.latest.peers.filter(
      ({ nodeId }) => deployment.peerDiscovery?.isReplaced(nodeId) !== true,
    );
    for (const { nodeId, initialVoters } of peers) note(nodeId, initialVoters);
    // If a node ID has had several stores, prefer the one that the configuration records.
    for (const { nodeId, incarnation, initialVoters } of peers) {
      if (incarnationOf(configuration, nodeId) === incarnation) note(nodeId, initialVoters);
    }
    note(loop.raft.options.id, this.#initialVoters());
    return byMember;
  }

  /** Remembers that a peer had data, so that we don't bootstrap even if it comes back empty. */
  onContact(contact: Contact): void {
    const { stage, mayHaveCommitted } = contact.announcement;
    // Require a reply, since a delayed announcement could come from a cluster that's been deleted.
    const hasReplied = Number.isFinite(contact.repliedAtMs);
    if (stage === "member" && mayHaveCommitted && hasReplied) this.#peerThatHadData = contact;
  }

  /**
   * Answers a peer that has seen another process with our store. Starting a new generation turns
   * that process into an older copy (step 2 in restart-verifier.ts).
   */
  onContest(mark: number | undefined): void {
    const { clusterId, history } = this.#dependencies.metadataStore.latest;
    if (mark === history.marks.at(-1)) this.#beginGeneration(clusterId);
  }

  onSnapshotChunk(nowMs: number): void {
    this.#snapshotChunkAtMs = nowMs;
  }

  /**
   * Updates the generation and the membership state. Call this after handling a turn's messages,
   * because they may have given the store its first entry.
   */
  reconcile(nowMs: number): void {
    const { loop, metadataStore } = this.#dependencies;
    if (nowMs >= this.#nextGenerationMs) {
      this.#nextGenerationMs = nowMs + GENERATION_INTERVAL_MS;
      this.#beginGeneration(metadataStore.latest.clusterId);
    }
    if (this.#state === "member") return;
    if (!this.hasData) {
      this.#reconcileEmptyStore(nowMs);
      return;
    }
    this.#waits.clear();
    // Don't become a `member` until the first entry is durable, because other nodes adopt a
    // member's cluster ID. Otherwise the first election's winner could announce its ID, crash, come
    // back empty and help to bootstrap a second cluster.
    if (loop.raft.status().durableIndex > 0) this.#state = "member";
  }

  /** Returns when {@link reconcile} is next due. */
  nextDeadline(nowMs: number): number {
    const { bootstrapUntilMs = Number.NEGATIVE_INFINITY, wallClock } = this.#dependencies;
    const expiryMs = nowMs + bootstrapUntilMs - wallClock();
    const waitEnd = waitEndMs({ startedAtMs: this.#startedAtMs });
    const future = [expiryMs, waitEnd].filter((atMs) => atMs > nowMs);
    return Math.min(this.#nextGenerationMs, ...future);
  }

  #reconcileEmptyStore(nowMs: number): void {
    const { loop, incarnation, deployment } = this.#dependencies;
    this.#latestVote.follow(loop.raft.status(), nowMs);
    const node: EmptyNode = {
      id: loop.raft.options.id,
      incarnation,
      initialVoters: this.listedVoters,
      discovered: deployment.discovered,
      permission: this.#permission(),
      waitReasonOfArchive: this.#dependencies.waitReasonOfArchive(),
      contacts: this.#rememberedContacts(nowMs),
      peerThatHadData: this.#peerThatHadData,
      startedAtMs: this.#startedAtMs,
      nowMs,
    };
    const adopted = clusterIdToAdopt(node);
    // Snapshots are saved with the cluster ID, so it mustn't change in the middle of a transfer.
    const hasRecentChunk = nowMs - this.#snapshotChunkAtMs < SNAPSHOT_CHUNK_TIMEOUT_MS;
    const isIdFixed = hasRecentChunk || this.#dependencies.isReceivingSnapshot();
    if (!isIdFixed) this.#chooseClusterId(node, adopted);
    this.#isNotAdded = isNotAdded(node);
    const own = ownWaitReason(node);
    const isJoining = this.#state === "joining";
    const isBootstrapping = own === undefined && !isJoining && this.clusterId !== undefined;
    const waitReason = own ?? waitReasonOfInitialVoters(node);
    if (!isJoining) this.#state = isBootstrapping ? "bootstrap" : "waiting";
    this.#noteWaitReason(node, adopted === undefined ? waitReason : undefined);
    if (isBootstrapping && node.discovered !== undefined) this.#passInitialVotersToCore();
    this.#allowBootstrap(isBootstrapping && waitReason === undefined, nowMs);
  }

  /**
   * Returns the contacts to consider when deciding whether to bootstrap.
   *
   * With `peers`, we eventually forget silent contacts. Node IDs are random in that mode, so a node
   * that crashes without a persistent volume never comes back, and if it had won the first
   * election, the others would wait for it forever.
   */
  #rememberedContacts(nowMs: number): readonly Contact[] {
    const { contacts, deployment } = this.#dependencies;
    if (deployment.peerDiscovery === undefined) return contacts.latest();
    return contacts.latest().filter(({ receivedAtMs }) => nowMs - receivedAtMs < FIRST_ELECTION_MS);
  }

  #passInitialVotersToCore(): void {
    const { loop, contacts, deployment } = this.#dependencies;
    const records = this.listedVoters.map((id) => {
      const isOwn = id === loop.raft.options.id;
      const address = isOwn ? deployment.ownAddress : contacts.of(id)[0]?.announcement.address;
      return address === undefined ? { id } : { id, address };
    });
    const initialVoters: Configuration = { voters: this.listedVoters, learners: [], records };
    const { configuration } = loop.raft.latestConfiguration;
    if (JSON.stringify(initialVoters) !== JSON.stringify(configuration)) {
      loop.raft.setInitialVoters(initialVoters);
    }
  }

  #chooseClusterId(node: EmptyNode, adopted: string | undefined): void {
    if (adopted !== undefined) {
      this.#state = "joining";
      this.#changeClusterId(adopted);
    } else if (this.#state === "joining" && isClusterGone(node)) {
      // Clients may still remember the lost cluster's ID, so a new cluster mustn't reuse it.
      this.#state = "waiting";
      this.#changeClusterId(randomId(this.#dependencies.random));
    } else if (this.#state !== "joining" && !this.#latestVote.isBinding(node.nowMs)) {
      this.#changeInitialVoters(newInitialVoters(node));
    }
  }

  /** Also picks a new cluster ID, so that messages from an earlier election aren't admitted. */
  #changeInitialVoters(choice: readonly NodeId[] | undefined): void {
    const { metadataStore, random } = this.#dependencies;
    if (choice === undefined || isSameList(choice, metadataStore.latest.choice)) return;
    this.#beginGeneration(randomId(random), choice);
  }

  /**
   * Starts a new generation, so that a message's stamp identifies the cluster ID it was sent under.
   */
  #changeClusterId(clusterId: string): void {
    if (clusterId !== this.#dependencies.metadataStore.latest.clusterId) {
      this.#beginGeneration(clusterId);
    }
  }

  #beginGeneration(clusterId: string, choice?: readonly NodeId[]): void {
    const { loop, metadataStore, random } = this.#dependencies;
    const history = withNewGeneration(metadataStore.latest.history, random, loop.clock.now());
    const cluster = { clusterId, descent: this.#descentOf(clusterId) };
    const metadata = {
      ...withCommittedIndex(metadataStore.latest, loop.raft),
      ...cluster,
      history,
    };
    metadataStore.change(choice === undefined ? metadata : { ...metadata, choice });
  }

  #descentOf(clusterId: string): Descent | undefined {
    const { metadataStore, contacts } = this.#dependencies;
    const known = [
      metadataStore.latest,
      ...contacts.latest().map(({ announcement }) => announcement),
    ];
    return known.find((cluster) => cluster.clusterId === clusterId)?.descent;
  }

  #noteWaitReason(node: EmptyNode, cause: WaitReason | undefined): void {
    const { loop, wallClock, peers } = this.#dependencies;
    const waitReason = cause ?? (this.#isNotAdded ? { type: "notAdded" } : undefined);
    if (waitReason === undefined) {
      this.#waits.clear();
      return;
    }
    const context = { wallMs: wallClock(), peers, tools: loop.tools };
    const condition = notBootstrapped(node, waitReason, context);
    this.#waits.note(waitReason, condition, node);
  }

  #allowBootstrap(isAllowed: boolean, nowMs: number): void {
    const { raft } = this.#dependencies.loop;
    const wasAllowed = this.#isBootstrapAllowed;
    this.#isBootstrapAllowed = isAllowed;
    raft.allowBootstrap(isAllowed);
    // A new cluster has no leader to wait for, so one initial voter skips the election timeout.
    const isFirstInitialVoter = this.listedVoters.toSorted()[0] === raft.options.id;
    if (isAllowed && !wasAllowed && isFirstInitialVoter && raft.options.timing.adaptive) {
      raft.campaign(nowMs);
    }
  }

  /** Returns the initial voters that this node would bootstrap with if it lost its disk. */
  #initialVoters(): readonly NodeId[] | undefined {
    const { loop, deployment } = this.#dependencies;
    const permission = this.#permission();
    const mayEverBootstrap = permission === "granted" || permission === "later";
    if (deployment.isAlone || !mayEverBootstrap) return undefined;
    if (deployment.peerDiscovery !== undefined) return deployment.listedNodes;
    return this.listedVoters.includes(loop.raft.options.id) ? this.listedVoters : undefined;
  }

  #permission(): EmptyNode["permission"] {
    const { wallClock, bootstrapUntilMs, deployment } = this.#dependencies;
    if (deployment.isAlone) return "granted";
    if (bootstrapUntilMs === undefined && !deployment.isOnOneHost) return "missing";
    return permissionAt(wallClock(), bootstrapUntilMs);
  }
}
