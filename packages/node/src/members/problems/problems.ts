// Finds the lasting problems of a node's membership, and reports each of them once.

import type { NodeId } from "@quorate/core";
import { votersOf } from "@quorate/core/internal";
import type { MemberWarning } from "../../api.ts";
import type { Loop } from "../../raft/loop.ts";
import type { AutomaticChanges } from "../changes/automatic-changes.ts";
import type { Contacts } from "../hellos/contacts.ts";
import type { Duplicates } from "./duplicates.ts";
import type { Identity } from "../identity/identity.ts";
import { noLeader } from "./not-ready.ts";
import { majorityOfOtherCluster, foreignNodesOf } from "./other-clusters.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import { isRecent } from "../hellos/hello-timer.ts";
import {
  copies,
  duplicate,
  listsTooFew,
  otherCluster,
  otherStorage,
  superseded,
  wrongDisk,
} from "./warnings.ts";
import type { Deployment } from "../peers/deployment.ts";

type Dependencies = {
  readonly loop: Loop;
  readonly identity: Identity;
  readonly contacts: Contacts;
  readonly peers: PeerRegistry;
  readonly deployment: Deployment;
  readonly duplicates: Duplicates;
  readonly changes: AutomaticChanges;
};

/** Over a broker, a foreignNode can answer just before the member of the same node id does. */
const WRONG_DISK_MS = 1000;
/** An election, and the start of the other members, usually take less. */
const NO_LEADER_MS = 5000;
/** With `peers`, the members need a moment to find a new instance at an address of their lists. */
const SHORT_LIST_MS = 3000;
const MAX_REMEMBERED = 64;

/** The problems of one node. */
export class Problems {
  readonly #dependencies: Dependencies;
  #warnings: readonly MemberWarning[] = [];
  /** A report is remembered for as long as any warning has its code. */
  #reported: readonly MemberWarning[] = [];
  #outvotedSinceMs: number | undefined;
  #shortListSinceMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  /** The problems that last at this moment. */
  get warnings(): readonly MemberWarning[] {
    return this.#warnings;
  }

  /**
   * Returns true if the passing of time alone can change the warnings. Throws
   * `QUORATE_CLUSTER_MISMATCH` if this node runs on the disk of another cluster.
   */
  review(nowMs: number, { leaderlessMs }: { readonly leaderlessMs: number }): boolean {
    const { identity, duplicates } = this.#dependencies;
    const ofOtherClusters = [...this.#watchOtherClusters(nowMs), ...this.#findOtherStorage(nowMs)];
    const ofLists = this.#watchLists(nowMs);
    const ofDuplicates = duplicates.find(nowMs).map(duplicate);
    const ofElections = leaderlessMs >= NO_LEADER_MS ? this.#explainNoLeader(nowMs) : [];
    const ofEmptyStore = identity.warnings();
    const ofIds = [...ofDuplicates, ...this.#findCopies()];
    this.#report([ofOtherClusters, ofEmptyStore, ofLists, ofIds, ofElections].flat());
    const isListWarningDue = this.#shortListSinceMs !== undefined && ofLists.length === 0;
    return ofOtherClusters.length + ofDuplicates.length > 0 || isListWarningDue;
  }

  #findOtherStorage(nowMs: number): readonly MemberWarning[] {
    const { loop, identity, contacts } = this.#dependencies;
    const { hasData, isEphemeral } = identity;
    // An empty node reports this as its obstacle.
    if (!hasData) {
      return [];
    }
    const unlike = contacts.filter(
      ({ hello, receivedAtMs }) =>
        hello.isEphemeral !== isEphemeral && isRecent(receivedAtMs, nowMs),
    );
    const own = { id: loop.raft.options.id, isEphemeral };
    return unlike.map(({ nodeId }) => otherStorage(own, nodeId));
  }

  #findCopies(): readonly MemberWarning[] {
    const { loop, deployment } = this.#dependencies;
    const addresses = deployment.peerDiscovery?.addressesOfCopies ?? [];
    return addresses.length > 0 ? [copies(loop.raft.options.id, addresses)] : [];
  }

  #explainNoLeader(nowMs: number): readonly MemberWarning[] {
    const { loop, identity, peers, deployment } = this.#dependencies;
    const { id, configuration, isRemoved } = loop.raft.status();
    // The obstacle of an empty store, or the event `removed`, names the cause.
    if (!identity.hasData || isRemoved) return [];
    const voters = votersOf(configuration);
    const silent = voters.filter((voter) => voter !== id && !peers.isReplying(voter, nowMs));
    const { instances, isAlone } = deployment;
    return [noLeader({ id, voters, silent, gap: instances?.gap, isAlone, peers })];
  }

  #watchLists(nowMs: number): readonly MemberWarning[] {
    const { loop, identity, deployment, changes } = this.#dependencies;
    const ofCore = identity.hasData ? loop.raft.membersThatListTooFew : [];
    const ids = [...new Set([...ofCore, ...changes.listingTooFew])];
    this.#shortListSinceMs = ids.length > 0 ? (this.#shortListSinceMs ?? nowMs) : undefined;
    const hasLasted = nowMs - (this.#shortListSinceMs ?? nowMs) >= SHORT_LIST_MS;
    return deployment.peerDiscovery === undefined || hasLasted ? ids.map(listsTooFew) : [];
  }

  #watchOtherClusters(nowMs: number): readonly MemberWarning[] {
    const { loop, identity, contacts, peers } = this.#dependencies;
    const { clusterId } = identity;
    if (!identity.hasData || clusterId === undefined) return [];
    const own = { id: loop.raft.options.id, clusterId };
    const node = { clusterId, listed: this.#nodesThatJudgeDisk(clusterId), contacts, nowMs };
    const foreignNodes = foreignNodesOf(node);
    const others = foreignNodes.length > 0 ? majorityOfOtherCluster(node) : undefined;
    // This node could never join a cluster with the other kind of storage.
    const isJoinable = others?.every(({ hello }) => hello.isEphemeral === identity.isEphemeral);
    const majority = isJoinable === true ? others : undefined;
    this.#outvotedSinceMs = majority && (this.#outvotedSinceMs ?? nowMs);
    const outvotedMs = nowMs - (this.#outvotedSinceMs ?? nowMs);
    for (const { nodeId } of foreignNodes) peers.get(nodeId)?.helloTimer.poll(nowMs);
    if (majority !== undefined && outvotedMs >= WRONG_DISK_MS) {
      // An ephemeral node has no disk that an operator could correct. See ephemeral/lives.ts.
      if (identity.isEphemeral) {
        return [superseded(own, majority)];
      }
      throw wrongDisk(own, majority);
    }
    return foreignNodes.map((foreignNode) => otherCluster(own, foreignNode));
  }

  /**
   * Returns the nodes whose majority decides whether this node is on the wrong disk. With `peers`,
   * many new instances that have formed by mistake must not stop the cluster that has the data.
   */
  #nodesThatJudgeDisk(clusterId: string): readonly NodeId[] {
    const { identity, contacts, deployment } = this.#dependencies;
    const { instances } = deployment;
    if (instances === undefined) return identity.listed;
    const ofOwnCluster = contacts.filter(({ hello }) => hello.clusterId === clusterId);
    return ofOwnCluster.length > 0 || instances.gap !== undefined ? [] : instances.ids;
  }

  /** While messages get lost, the text of one problem changes back and forth. */
  #report(warnings: readonly MemberWarning[]): void {
    const codes = new Set(warnings.map(({ code }) => code));
    const remembered = this.#reported.filter(({ code }) => codes.has(code));
    const known = new Set([...this.#warnings, ...remembered].map(({ detail }) => detail));
    const news = warnings.filter(({ detail }) => !known.has(detail));
    this.#warnings = warnings;
    this.#reported = [...remembered, ...news].slice(-MAX_REMEMBERED);
    for (const warning of news)
      this.#dependencies.loop.publish({ type: "nodeWarning", ...warning });
  }
}
