// Detects membership conditions (warnings that stay active until their cause is fixed) and reports
// each one once. Their messages are in messages.ts and no-leader.ts.

import { remedyOf } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import { votersOf } from "@quorate/core/internal";
import type { Condition } from "../../api.ts";
import type { Loop } from "../../loop/loop.ts";
import type { Contacts } from "../announcements/contacts.ts";
import { isRecent } from "../announcements/timer.ts";
import type { AutomaticChanges } from "../changes/automatic-changes.ts";
import type { Suspension } from "../suspension/suspension.ts";
import type { Identity } from "../identity/identity.ts";
import type { Deployment } from "../peers/deployment.ts";
import type { PeerRegistry } from "../peers/peer-registry.ts";
import type { TransportChange } from "./transport-change.ts";
import type { Duplicates } from "./duplicates.ts";
import { duplicate, listsTooFew, otherCluster, wrongDisk } from "./messages.ts";
import { type Advice, noLeader } from "./no-leader.ts";
import { foreignNodesOf, majorityOfOtherCluster } from "./other-clusters.ts";

type Dependencies = {
  readonly loop: Loop;
  readonly identity: Identity;
  readonly contacts: Contacts;
  readonly peers: PeerRegistry;
  readonly deployment: Deployment;
  readonly transportChange: TransportChange;
  readonly duplicates: Duplicates;
  readonly suspension: Suspension;
  readonly changes: AutomaticChanges;
  readonly adviceOfWitness: () => Advice | undefined;
  readonly holdOfWitness: () => Advice | undefined;
};

/**
 * How long a majority of the listed nodes must belong to another cluster before this node stops.
 * The delay is needed because, over a broker, the other cluster's node can reply just before the
 * real member with the same node ID.
 */
const WRONG_DISK_MS = 1000;
/**
 * How long a node can go without a leader before it warns. A normal election finishes well within
 * this time.
 */
const NO_LEADER_MS = 5000;
/**
 * How long to wait before reporting `QUORATE_MEMBERS_OUTDATED` when using the `peers` option. A
 * member briefly lists too few voters whenever a new node starts at one of the addresses in its
 * list.
 */
const SHORT_LIST_MS = 3000;
const MAX_REMEMBERED = 64;

export class Conditions {
  readonly #dependencies: Dependencies;
  #conditions: readonly Condition[] = [];
  /**
   * The conditions we've already published. Each is remembered for as long as any current condition
   * has the same code.
   */
  #reported: readonly Condition[] = [];
  #wrongDiskSinceMs: number | undefined;
  #shortListSinceMs: number | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  get conditions(): readonly Condition[] {
    return this.#conditions;
  }

  /**
   * Updates the conditions, and returns true if they could change with time alone, without any
   * event. Throws `QUORATE_CLUSTER_MISMATCH` if this node is running on another cluster's disk.
   */
  reconcile(nowMs: number, { leaderlessMs }: { readonly leaderlessMs: number }): boolean {
    const { identity, duplicates, suspension, transportChange } = this.#dependencies;
    const isTransportChanging = transportChange.reconcile(nowMs);
    const ofTransport = transportChange.mismatch ?? [];
    const ofSuspension = suspension.conditions;
    const ofOtherClusters = this.#checkOtherClusters(nowMs);
    const ofLists = this.#checkMemberLists(nowMs, leaderlessMs);
    const ofDuplicates = duplicates.find(nowMs).map(duplicate);
    const lacksLeader = leaderlessMs >= NO_LEADER_MS && !suspension.isSuspended;
    const ofElections = lacksLeader ? this.#explainNoLeader(nowMs) : [];
    const ofEmptyStore = identity.conditions();
    this.#report(
      [
        ofSuspension,
        ofTransport,
        ofOtherClusters,
        ofEmptyStore,
        ofLists,
        ofDuplicates,
        ofElections,
      ].flat(),
    );
    const isListConditionDue = this.#shortListSinceMs !== undefined && ofLists.length === 0;
    return (
      ofOtherClusters.length + ofDuplicates.length > 0 || isListConditionDue || isTransportChanging
    );
  }

  #explainNoLeader(nowMs: number): readonly Condition[] {
    const { loop, identity, peers, deployment, changes, adviceOfWitness } = this.#dependencies;
    const { id, configuration, isRemoved } = loop.raft.status();
    const ofWitness = adviceOfWitness();
    // In a pair, a node is removed on every graceful shutdown, and only its partner can add it
    // back.
    const waitsForPartner = ofWitness !== undefined && changes.desiredVoters !== undefined;
    // These cases are already reported by `QUORATE_NOT_BOOTSTRAPPED` and the `removed` event.
    if (!identity.hasData || (isRemoved && !waitsForPartner)) return [];
    const { mismatch } = this.#dependencies.transportChange;
    // The other voters are running, so the usual advice could lead to a needless recovery.
    if (mismatch !== undefined) {
      const detail = `node "${id}" has no leader because of a transport mismatch`;
      return [{ code: "QUORATE_NO_LEADER", detail, hint: remedyOf(mismatch) }];
    }
    const voters = votersOf(configuration);
    const silent = voters.filter((voter) => voter !== id && !peers.isReplying(voter, nowMs));
    const { discovered, isAlone } = deployment;
    const replaced = voters.filter((voter) => voter !== id && this.#isReplaced(voter, nowMs));
    const { problem, usesBroker } = discovered ?? {};
    const node = { id, voters, silent, replaced, problem, usesBroker, isAlone, peers };
    const hold = this.#dependencies.holdOfWitness();
    return [noLeader({ ...node, ofWitness, hold, tools: loop.tools })];
  }

  /**
   * Returns true if a voter's ID is only in use by empty nodes, or its address only by other nodes.
   */
  #isReplaced(voter: NodeId, nowMs: number): boolean {
    const { contacts, peers } = this.#dependencies;
    const address = peers.get(voter)?.route.address;
    const hasIdOrAddress = (id: NodeId): boolean =>
      id === voter || (address !== undefined && peers.get(id)?.route.address === address);
    const found = contacts.filter(
      ({ nodeId, receivedAtMs }) => hasIdOrAddress(nodeId) && isRecent(receivedAtMs, nowMs),
    );
    const hasOwnDisk = found.some(
      ({ nodeId, announcement }) => nodeId === voter && announcement.stage === "member",
    );
    return found.length > 0 && !hasOwnDisk;
  }

  #checkMemberLists(nowMs: number, leaderlessMs: number): readonly Condition[] {
    const { loop, identity, deployment, changes } = this.#dependencies;
    // If there's no leader, most voters may have lost their disks and come back with new IDs. Even
    // a complete `peers` list would then look too short, and the hint to restart with a longer one
    // wouldn't help. The same applies while one node in a pair is waiting to get its vote back.
    const { records = [] } = loop.raft.latestConfiguration.configuration;
    const isPartnerAway = loop.raft.options.witness && records.some(({ promotes }) => promotes);
    const isAnyAway = leaderlessMs > 0 || isPartnerAway;
    const mayLackVoters = deployment.peerDiscovery !== undefined && isAnyAway;
    const ofCore = identity.hasData && !mayLackVoters ? loop.raft.membersThatListTooFew : [];
    const ids = [...new Set([...ofCore, ...changes.listingTooFew])];
    this.#shortListSinceMs = ids.length > 0 ? (this.#shortListSinceMs ?? nowMs) : undefined;
    const hasLasted = nowMs - (this.#shortListSinceMs ?? nowMs) >= SHORT_LIST_MS;
    return deployment.peerDiscovery === undefined || hasLasted ? ids.map(listsTooFew) : [];
  }

  #checkOtherClusters(nowMs: number): readonly Condition[] {
    const { loop, identity, contacts, peers } = this.#dependencies;
    const { clusterId } = identity;
    if (!identity.hasData || clusterId === undefined) return [];
    const own = { id: loop.raft.options.id, clusterId };
    const node = { clusterId, listed: this.#referenceNodes(clusterId), contacts, nowMs };
    const foreignNodes = foreignNodesOf(node);
    const majority = foreignNodes.length > 0 ? majorityOfOtherCluster(node) : undefined;
    this.#wrongDiskSinceMs = majority === undefined ? undefined : (this.#wrongDiskSinceMs ?? nowMs);
    const wrongDiskMs = nowMs - (this.#wrongDiskSinceMs ?? nowMs);
    for (const { nodeId } of foreignNodes) peers.get(nodeId)?.announcementTimer.poll(nowMs);
    if (majority !== undefined && wrongDiskMs >= WRONG_DISK_MS) {
      throw wrongDisk(own, majority);
    }
    return foreignNodes.map((foreignNode) => otherCluster(own, foreignNode));
  }

  /**
   * Returns the nodes to compare cluster IDs with. If a majority of them belong to another cluster,
   * this node is on the wrong disk.
   *
   * With `peers`, the list is empty once we've seen a node from our own cluster. Otherwise a large
   * group of new nodes that bootstrapped by mistake could shut down the cluster that has the data.
   */
  #referenceNodes(clusterId: string): readonly NodeId[] {
    const { identity, contacts, deployment } = this.#dependencies;
    const { discovered } = deployment;
    if (discovered === undefined) return identity.listedVoters;
    const ofOwnCluster = contacts.filter(
      ({ announcement }) => announcement.clusterId === clusterId,
    );
    return ofOwnCluster.length > 0 || discovered.problem !== undefined ? [] : discovered.ids;
  }

  /**
   * Publishes any new conditions. A condition's wording can flip back and forth while messages are
   * being lost, so a recently used wording isn't published again.
   */
  #report(conditions: readonly Condition[]): void {
    const codes = new Set(conditions.map(({ code }) => code));
    const remembered = this.#reported.filter(({ code }) => codes.has(code));
    const known = new Set([...this.#conditions, ...remembered].map(({ detail }) => detail));
    const unpublished = conditions.filter(({ detail }) => !known.has(detail));
    this.#conditions = conditions;
    this.#reported = [...remembered, ...unpublished].slice(-MAX_REMEMBERED);
    for (const condition of unpublished) {
      this.#dependencies.loop.publish({ type: "condition", ...condition });
    }
  }
}
