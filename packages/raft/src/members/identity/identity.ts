// The identity of a running node: its cluster id, and the generation of its store. While the store
// is empty, this file applies the rules of bootstrap/bootstrap.ts to choose that id.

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
  /** Milliseconds since 1970. */
  readonly wallClock: () => number;
  readonly random: Random;
  /** True while a chunk from a leader is written, or its snapshot is installed. */
  readonly isReceivingSnapshot: () => boolean;
  readonly waitReasonOfArchive: () => ArchiveWaitReason | undefined;
};

type MembershipState = "waiting" | "bootstrap" | "joining" | "member";

type Dependencies = IdentityOptions & {
  readonly loop: Loop;
  readonly metadataStore: MetadataStore;
  readonly contacts: Contacts;
  readonly peers: PeerRegistry;
  readonly deployment: Deployment;
};

/**
 * How often a running node begins a new generation. Peers can detect a copy of its store that is
 * older than this.
 */
const GENERATION_INTERVAL_MS = 60_000;
/** A snapshot counts as arriving for this long after its latest chunk. */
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

  get stage(): Stage {
    return this.#state === "joining" ? "waiting" : this.#state;
  }

  /** True once the log has an entry, durable or not. The cluster id is then fixed. */
  get hasData(): boolean {
    this.#hasData ||= this.#dependencies.loop.raft.status().lastIndex > 0;
    return this.#hasData;
  }

  /** True also after any start with data, because a restart forgets the commit index. */
  get mayHaveCommitted(): boolean {
    return this.#hasStartedWithData || this.#dependencies.loop.raft.status().commitIndex > 0;
  }

  /** The number of voters of this node's cluster; undefined unless this store is one of them. */
  get voterCount(): number | undefined {
    const { loop, incarnation } = this.#dependencies;
    const { id } = loop.raft.options;
    const { configuration } = loop.raft.latestConfiguration;
    const voters = votersOf(configuration);
    const isOwnStore = (incarnationOf(configuration, id) ?? incarnation) === incarnation;
    return this.hasData && isOwnStore && voters.includes(id) ? voters.length : undefined;
  }

  /** The id of the cluster whose messages this node admits; undefined while a new id is written. */
  get clusterId(): string | undefined {
    const { latest, durable } = this.#dependencies.metadataStore;
    return latest.clusterId === durable.clusterId ? durable.clusterId : undefined;
  }

  /** The voters in the option `members`. With `peers`, the initial voters that this node chose. */
  get listedVoters(): readonly NodeId[] {
    const { loop, metadataStore, deployment } = this.#dependencies;
    if (deployment.peerDiscovery !== undefined) return metadataStore.durable.choice ?? [];
    return loop.raft.options.configuration.voters;
  }

  /** Why this node bootstraps no cluster; undefined if it has a cluster or is about to have one. */
  get notBootstrapped(): Condition | undefined {
    return this.#waits.current;
  }

  /** True if empty nodes with these options may now bootstrap a cluster through DNS or a broker. */
  get mayBootstrapThroughDns(): boolean {
    const isDns = this.#dependencies.deployment.discovered?.isDns === true;
    return isDns && this.#permission() === "granted";
  }

  get isWaitingToBeAdded(): boolean {
    return this.#isNotAdded && !this.hasData;
  }

  /** Returns why the store is still empty, once that has lasted longer than in a usual start. */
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
   * Returns the initial voters with which each node would bootstrap a cluster if it lost its disk.
   * The core rejects a change of voters after which those initial voters could bootstrap a second
   * cluster.
   */
  initialVotersByMember(): ReadonlyMap<NodeId, readonly NodeId[]> {
    const { loop, metadataStore, deployment } = this.#dependencies;
    const { configuration } = loop.raft.latestConfiguration;
    const byMember = new Map<NodeId, readonly NodeId[]>();
    const note = (id: NodeId, initialVoters: readonly NodeId[] | undefined): void => {
      if (initialVoters === undefined) byMember.delete(id);
      else byMember.set(id, initialVoters);
    };
    // Skip nodes whose address another node has taken. Their reports would never be updated.
    const peers = metadataStore.latest.peers.filter(
      ({ nodeId }) => deployment.peerDiscovery?.isReplaced(nodeId) !== true,
    );
    for (const { nodeId, initialVoters } of peers) note(nodeId, initialVoters);
    // If several stores have reported under one id, the store in the configuration counts.
    for (const { nodeId, incarnation, initialVoters } of peers) {
      if (incarnationOf(configuration, nodeId) === incarnation) note(nodeId, initialVoters);
    }
    note(loop.raft.options.id, this.#initialVoters());
    return byMember;
  }

  /** Remembers that a peer had data, even if that peer later restarts with an empty disk. */
  onContact(contact: Contact): void {
    const { stage, mayHaveCommitted } = contact.announcement;
    // Only a reply counts. A late announcement may be from a cluster that an operator has deleted.
    const hasReplied = Number.isFinite(contact.repliedAtMs);
    if (stage === "member" && mayHaveCommitted && hasReplied) this.#peerThatHadData = contact;
  }

  /** Rule 2 of restart-verifier.ts. The new generation makes every copy of this store an older copy. */
  onContest(mark: number | undefined): void {
    const { clusterId, history } = this.#dependencies.metadataStore.latest;
    if (mark === history.marks.at(-1)) this.#beginGeneration(clusterId);
  }

  onSnapshotChunk(nowMs: number): void {
    this.#snapshotChunkAtMs = nowMs;
  }

  /**
   * Updates the generation and the stage. Call it after the messages of a turn, because they may
   * have filled the store.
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
    // Other nodes adopt the id of a member, so the first entry must be durable first. Otherwise the
    // winner of the first election could announce its id, crash, restart empty, and help to
    // bootstrap a second cluster.
    if (loop.raft.status().durableIndex > 0) this.#state = "member";
  }

  /** Returns when {@link reconcile} must be called next. */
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
    // A snapshot is stored with the cluster id, so the id must not change while one arrives.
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
   * Returns the contacts that count for bootstrapping. With `peers`, silent contacts are forgotten
   * after a while.
   *
   * A node with a random id never returns if it crashes without a volume. If the others remembered
   * that it had won the first election, they would wait for it for ever.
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
      // Clients may still have the id of the lost cluster, so a new cluster needs a new id.
      this.#state = "waiting";
      this.#changeClusterId(randomId(this.#dependencies.random));
    } else if (this.#state !== "joining" && !this.#latestVote.isBinding(node.nowMs)) {
      this.#changeInitialVoters(newInitialVoters(node));
    }
  }

  /** Changes the cluster id too, so that no message of an earlier election is admitted. */
  #changeInitialVoters(choice: readonly NodeId[] | undefined): void {
    const { metadataStore, random } = this.#dependencies;
    if (choice === undefined || isSameList(choice, metadataStore.latest.choice)) return;
    this.#beginGeneration(randomId(random), choice);
  }

  /** Begins a generation, so that the stamp of a message shows which cluster id its sender had. */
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
    const { wallClock, peers } = this.#dependencies;
    const waitReason = cause ?? (this.#isNotAdded ? { type: "notAdded" } : undefined);
    if (waitReason === undefined) {
      this.#waits.clear();
      return;
    }
    const condition = notBootstrapped(node, waitReason, { wallMs: wallClock(), peers });
    this.#waits.note(waitReason, condition, node);
  }

  #allowBootstrap(isAllowed: boolean, nowMs: number): void {
    const { raft } = this.#dependencies.loop;
    const wasAllowed = this.#isBootstrapAllowed;
    this.#isBootstrapAllowed = isAllowed;
    raft.allowBootstrap(isAllowed);
    // A new cluster has no leader to wait for, so one initial voter starts the election at once.
    const isFirstInitialVoter = this.listedVoters.toSorted()[0] === raft.options.id;
    if (isAllowed && !wasAllowed && isFirstInitialVoter && raft.options.timing.adaptive) {
      raft.campaign(nowMs);
    }
  }

  /** Returns the voters with which this node would bootstrap a cluster if it lost its disk. */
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
    if (bootstrapUntilMs === undefined && deployment.isBeyondLoopback) return "missing";
    return permissionAt(wallClock(), bootstrapUntilMs);
  }
}
