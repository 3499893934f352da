// The identity of a running node: its cluster id, and the generation of its store. It applies the
// rules of forming.ts while the store is empty.

import type { Random } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { incarnationOf } from "@quorate/core/configuration";
import type { MemberWarning } from "../api.ts";
import type { Loop } from "../loop.ts";
import type { Contacts } from "./contacts.ts";
import { type Permission, permissionAt } from "./form-until.ts";
import {
  clusterIdToAdopt,
  type EmptyNode,
  isClusterGone,
  isLeftOut,
  type Obstacle,
  obstacleOfFounders,
  ownObstacle,
  surveyEndMs,
} from "./forming.ts";
import type { Introduction, Stage } from "./hello.ts";
import { withCommittedIndex } from "./lost-writes.ts";
import type { Notebook } from "./notes.ts";
import { randomId } from "./random-id.ts";
import { withNewGeneration } from "./store-history.ts";
import { notFormed } from "./warnings.ts";

export type IdentityOptions = {
  readonly incarnation: string;
  readonly formUntilMs: number | undefined;
  /** Milliseconds since 1970. */
  readonly wallClock: () => number;
  readonly random: Random;
  /** True while a snapshot from a leader is received or installed. */
  readonly isReceivingSnapshot: () => boolean;
};

type Parts = IdentityOptions & {
  readonly loop: Loop;
  readonly notebook: Notebook;
  readonly contacts: Contacts;
};

/** How often a running node begins a new generation. A copy that is older is recognised. */
const GENERATION_MS = 60_000;
/** The founders of a new cluster do not start at one moment, so an obstacle may last this long. */
const WARN_AFTER_MS = 3000;
/** A snapshot counts as arriving for this long after its latest chunk. */
const CHUNK_PAUSE_MS = 3000;

/** Who one node is. */
export class Identity {
  readonly #parts: Parts;
  readonly #startedAtMs: number;
  #stage: Stage = "waiting";
  #hasData = false;
  /** True if the id came from another node. Otherwise this node has drawn it. */
  #hasAdopted = false;
  #snapshotChunkAtMs = Number.NEGATIVE_INFINITY;
  #mayCampaign = false;
  #isLeftOut = false;
  #obstacle: { readonly cause: Obstacle; readonly text: MemberWarning } | undefined;
  #obstacleSinceMs = 0;
  #nextGenerationMs: number;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#startedAtMs = parts.loop.clock.now();
    this.#nextGenerationMs = this.#startedAtMs + GENERATION_MS;
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** True from the first entry on, even if it is not durable yet. The id never changes then. */
  get hasData(): boolean {
    this.#hasData ||= this.#parts.loop.raft.status().lastIndex > 0;
    return this.#hasData;
  }

  /** The id of the cluster whose messages this node accepts; undefined while a change is stored. */
  get clusterId(): string | undefined {
    const { latest, durable } = this.#parts.notebook;
    return latest.clusterId === durable.clusterId ? durable.clusterId : undefined;
  }

  /** The voters that the options of this node list. */
  get listed(): readonly NodeId[] {
    return this.#parts.loop.raft.options.configuration.voters;
  }

  /** Why this node forms no cluster; undefined if it has a cluster or is about to have one. */
  get obstacle(): MemberWarning | undefined {
    return this.#obstacle?.text;
  }

  get isWaitingToBeAdded(): boolean {
    return this.#isLeftOut && !this.hasData;
  }

  /** Returns the obstacle if it has lasted, and needs more than the start of another founder. */
  warnings(nowMs: number): readonly MemberWarning[] {
    if (this.#obstacle === undefined || this.#obstacle.cause.type === "noAnswer") return [];
    return nowMs - this.#obstacleSinceMs >= WARN_AFTER_MS ? [this.#obstacle.text] : [];
  }

  introduction(): Introduction {
    const { loop, notebook } = this.#parts;
    const { clusterId, history } = notebook.durable;
    const configurationIndex = loop.raft.latestConfiguration.index;
    const founders = this.#founders();
    return { clusterId, stage: this.#stage, history, founders, configurationIndex };
  }

  /** Returns the founders of this node, and those that each peer has reported last. */
  foundersByMember(): ReadonlyMap<NodeId, readonly NodeId[]> {
    const { loop, notebook } = this.#parts;
    const { configuration } = loop.raft.latestConfiguration;
    const byMember = new Map<NodeId, readonly NodeId[]>();
    const note = (id: NodeId, founders: readonly NodeId[] | undefined) =>
      founders === undefined ? byMember.delete(id) : byMember.set(id, founders);
    const { peers } = notebook.latest;
    for (const { nodeId, founders } of peers) note(nodeId, founders);
    // The report of the member itself counts, even if a duplicate has reported later.
    for (const { nodeId, incarnation, founders } of peers) {
      if (incarnationOf(configuration, nodeId) === incarnation) note(nodeId, founders);
    }
    note(loop.raft.options.id, this.#founders());
    return byMember;
  }

  onSnapshotChunk(nowMs: number): void {
    this.#snapshotChunkAtMs = nowMs;
  }

  /** Must be called after the messages of a turn, because they may have filled the store. */
  review(nowMs: number): void {
    const { loop, notebook } = this.#parts;
    if (nowMs >= this.#nextGenerationMs) {
      this.#nextGenerationMs = nowMs + GENERATION_MS;
      this.#beginGeneration(notebook.latest.clusterId);
    }
    if (this.#stage === "member") return;
    if (!this.hasData) return this.#reviewEmptyStore(nowMs);
    this.#obstacle = undefined;
    // Other nodes adopt the id of a member. If the winner of the first election announced it before
    // its first entry is durable, it could crash and help to form a second cluster.
    if (loop.raft.status().durableIndex > 0) this.#stage = "member";
  }

  /** When {@link review} must be called next. */
  nextDeadline(nowMs: number): number {
    const { formUntilMs = Number.NEGATIVE_INFINITY, wallClock } = this.#parts;
    const expiryMs = nowMs + formUntilMs - wallClock();
    const surveyEnd = surveyEndMs({ startedAtMs: this.#startedAtMs });
    const future = [expiryMs, surveyEnd].filter((atMs) => atMs > nowMs);
    return Math.min(this.#nextGenerationMs, ...future);
  }

  #reviewEmptyStore(nowMs: number): void {
    const { loop, contacts, incarnation } = this.#parts;
    const node: EmptyNode = {
      id: loop.raft.options.id,
      incarnation,
      founders: this.listed,
      permission: this.#permission(),
      contacts: contacts.latest(),
      startedAtMs: this.#startedAtMs,
      nowMs,
    };
    const adopted = clusterIdToAdopt(node);
    // A snapshot is stored beside the log. While it arrives, the id must not change under it.
    const hasRecentChunk = nowMs - this.#snapshotChunkAtMs < CHUNK_PAUSE_MS;
    if (!hasRecentChunk && !this.#parts.isReceivingSnapshot()) this.#chooseClusterId(node, adopted);
    this.#isLeftOut = isLeftOut(node);
    const own = ownObstacle(node);
    const isForming = own === undefined && !this.#hasAdopted && this.clusterId !== undefined;
    const obstacle = own ?? obstacleOfFounders(node);
    this.#stage = isForming ? "forming" : "waiting";
    this.#noteObstacle(node, adopted === undefined ? obstacle : undefined);
    this.#allowCampaign(isForming && obstacle === undefined, nowMs);
  }

  #chooseClusterId(node: EmptyNode, adopted: string | undefined): void {
    if (adopted !== undefined) {
      this.#hasAdopted = true;
      this.#changeClusterId(adopted);
    } else if (this.#hasAdopted && isClusterGone(node)) {
      // Clients may know the id of the lost cluster, so a new cluster must not have it.
      this.#hasAdopted = false;
      this.#changeClusterId(randomId(this.#parts.random));
    }
  }

  /** A new generation has a new stamp, so peers can tell for which cluster a message was meant. */
  #changeClusterId(clusterId: string): void {
    if (clusterId !== this.#parts.notebook.latest.clusterId) this.#beginGeneration(clusterId);
  }

  #beginGeneration(clusterId: string): void {
    const { loop, notebook, random } = this.#parts;
    const history = withNewGeneration(notebook.latest.history, random, loop.clock.now());
    notebook.change({ ...withCommittedIndex(notebook.latest, loop.raft), clusterId, history });
  }

  #noteObstacle(node: EmptyNode, cause: Obstacle | undefined): void {
    if (cause?.type !== this.#obstacle?.cause.type) this.#obstacleSinceMs = node.nowMs;
    this.#obstacle = cause && { cause, text: notFormed(node, cause, this.#parts.wallClock()) };
  }

  #allowCampaign(isAllowed: boolean, nowMs: number): void {
    const { raft } = this.#parts.loop;
    const wasAllowed = this.#mayCampaign;
    this.#mayCampaign = isAllowed;
    raft.allowForming(isAllowed);
    // A new cluster has no leader to wait for, so one founder starts its first election at once.
    const isFirstFounder = this.listed.toSorted()[0] === raft.options.id;
    if (isAllowed && !wasAllowed && isFirstFounder && raft.options.timing.adaptive) {
      raft.campaign(nowMs);
    }
  }

  /** See `Introduction.founders`. */
  #founders(): readonly NodeId[] | undefined {
    const isListed = this.listed.includes(this.#parts.loop.raft.options.id);
    return isListed && this.#permission() !== "expired" ? this.listed : undefined;
  }

  #permission(): Permission {
    return permissionAt(this.#parts.wallClock(), this.#parts.formUntilMs);
  }
}
