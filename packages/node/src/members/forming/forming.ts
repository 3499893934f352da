// The rules by which an empty store gets its cluster id.
//
// Every empty store draws an id. If all founders are empty, they hold the first election, and the
// id of the winner becomes the id of the cluster. Every other empty store adopts the id from a node
// that has data. A store with data never changes its id, so two histories never meet.
//
// An empty store has promised nothing but votes, and it keeps those. It can therefore change its id
// as often as needed, and a first start that is interrupted leaves nothing to clean up.
//
// Ephemeral nodes and nodes with disks never share a cluster, so the disks keep their promise.

import type { NodeId } from "@quorate/core";
import type { Contact } from "../hellos/contacts.ts";
import type { Permission } from "./form-until.ts";
import {
  chooseFounders,
  type Instances,
  type InstancesObstacle,
  obstacleOfInstances,
} from "./founders.ts";
import { foundersOf, isSameList } from "../hellos/hello.ts";
import { isRecent } from "../hellos/hello-timer.ts";

/** The knowledge of a node whose store is empty. */
export type EmptyNode = {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly isEphemeral: boolean;
  /** The voters that its options list. With `peers`, those that it has chosen; see founders.ts. */
  readonly founders: readonly NodeId[];
  /** Undefined without `peers`. */
  readonly instances: Instances | undefined;
  /** `missing`: it has no `formUntil`, and needs one. */
  readonly permission: Permission | "missing";
  /** The most recent contact of each node id. */
  readonly contacts: readonly Contact[];
  readonly startedAtMs: number;
  readonly nowMs: number;
};

/** Why an empty node does not form a cluster. */
export type Obstacle =
  | InstancesObstacle
  | { readonly type: "twoClusters"; readonly leaders: readonly Contact[] }
  | { readonly type: "otherStorage"; readonly peer: NodeId }
  | { readonly type: "dataExists"; readonly holder: Contact }
  | { readonly type: "notAdded" }
  | { readonly type: "notAFounder" }
  | { readonly type: "notPermitted" }
  | { readonly type: "otherFounders"; readonly peer: NodeId; readonly founders: readonly NodeId[] }
  | { readonly type: "peerWaits"; readonly peer: NodeId }
  | { readonly type: "noAnswer"; readonly peers: readonly NodeId[] };

/**
 * How long an empty node waits for all founders before it adopts the id of the only known leader.
 */
const WAIT_FOR_FOUNDERS_MS = 1000;

/** Returns the id that an empty store must adopt now, if there is one. */
export function clusterIdToAdopt(node: EmptyNode): string | undefined {
  // This store has voted in that cluster's first election, or was readmitted to it. The cluster may
  // need its vote to elect a leader at all.
  const naming = sourcesOf(node).filter(
    ({ hello }) => hello.recordedIncarnation === node.incarnation,
  );
  // The first leader to answer may belong to another cluster of the same name.
  const hasWaited = haveAllReplied(node) || node.nowMs >= waitEndMs(node);
  const leaders = leadersOf(node);
  // With `peers`, the other founders may have given up and formed another cluster. The vote of this
  // store would then give a second cluster its majority.
  const mayBeAbandoned = node.instances !== undefined && (!hasWaited || leaders.length > 0);
  if (naming.length > 0 && !mayBeAbandoned) return onlyClusterId(naming);
  return hasWaited ? onlyClusterId(leaders) : undefined;
}

/** True if the leader whose id this store adopts has reported that this node is not a member. */
export function isLeftOut(node: EmptyNode): boolean {
  const adopted = clusterIdToAdopt(node);
  return leadersOf(node).some(
    ({ hello }) => hello.clusterId === adopted && hello.excludedAtIndex !== undefined,
  );
}

export function waitEndMs({ startedAtMs }: Pick<EmptyNode, "startedAtMs">): number {
  return startedAtMs + WAIT_FOR_FOUNDERS_MS;
}

/** True if an adopted id is of no use: every founder is empty, and no known server has data. */
export function isClusterGone(node: EmptyNode): boolean {
  return holdersOf(node).length === 0 && haveAllReplied(node);
}

/** Returns why this node must not even vote in a first election. */
export function ownObstacle(node: EmptyNode): Obstacle | undefined {
  const leaders = leadersOf(node);
  const hasTwoLeaders = leaders.length > 1 && onlyClusterId(leaders) === undefined;
  if (hasTwoLeaders) return { type: "twoClusters", leaders };
  // A server that has stopped answering counts too: it still has its data.
  const holders = holdersOf(node);
  const running = node.contacts.filter((contact) => isCurrent(contact, node));
  const unlike = [...holders, ...running].find((contact) => !hasSameStorage(contact, node));
  if (unlike !== undefined) return { type: "otherStorage", peer: unlike.nodeId };
  const [holder] = holders;
  if (holder !== undefined) return { type: "dataExists", holder };
  if (node.instances !== undefined) return obstacleWithPeers(node, node.instances);
  if (!node.founders.includes(node.id)) return { type: "notAFounder" };
  return obstacleOfPermission(node);
}

/** Returns the founders that a node with `peers` should change to, if there are any. */
export function newFounders(node: EmptyNode): readonly NodeId[] | undefined {
  if (node.instances === undefined || holdersOf(node).length > 0) return undefined;
  return chooseFounders(node.instances);
}

function obstacleWithPeers(node: EmptyNode, instances: Instances): Obstacle | undefined {
  // The instance that does not answer may have data. Advice to set `formUntil` would then be wrong.
  if (instances.gap !== undefined) return { type: "gap", gap: instances.gap };
  const obstacle = obstacleOfPermission(node) ?? obstacleOfInstances(instances);
  if (obstacle !== undefined) return obstacle;
  return isSameList(chooseFounders(instances), node.founders) ? undefined : { type: "hasVoted" };
}

function obstacleOfPermission(node: EmptyNode): Obstacle | undefined {
  return node.permission === "granted" ? undefined : { type: "notPermitted" };
}

/** Returns why the other founders are not ready for a first election. */
export function obstacleOfFounders(node: EmptyNode): Obstacle | undefined {
  for (const contact of node.contacts) {
    const { nodeId: peer, hello } = contact;
    // An instance that is no founder here may be one in the choice of other instances.
    const isOtherInstance = node.instances !== undefined && isCurrent(contact, node);
    if (!node.founders.includes(peer) && !isOtherInstance) continue;
    if (hello.stage !== "forming") return { type: "peerWaits", peer };
    // With different lists, one founder could vote in the first elections of two clusters.
    const founders = foundersOf(hello);
    if (!areSameFounders(founders, node.founders)) return { type: "otherFounders", peer, founders };
  }
  const peers = silentFounders(node);
  return peers.length === 0 ? undefined : { type: "noAnswer", peers };
}

export function areSameFounders(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.every((id) => other.includes(id)) && other.every((id) => one.includes(id));
}

function holdersOf({ contacts }: EmptyNode): readonly Contact[] {
  return contacts.filter(({ hello }) => hello.stage === "member");
}

/** Returns the running nodes whose cluster this node could join. */
function sourcesOf(node: EmptyNode): readonly Contact[] {
  return holdersOf(node).filter((each) => isCurrent(each, node) && hasSameStorage(each, node));
}

function leadersOf(node: EmptyNode): readonly Contact[] {
  return sourcesOf(node).filter(({ hello }) => hello.isLeader);
}

function hasSameStorage({ hello }: Contact, { isEphemeral }: EmptyNode): boolean {
  return hello.isEphemeral === isEphemeral;
}

function haveAllReplied(node: EmptyNode): boolean {
  return node.instances?.gap === undefined && silentFounders(node).length === 0;
}

/** With `peers`, every instance must answer, not only the founders. */
function silentFounders(node: EmptyNode): readonly NodeId[] {
  const answered = node.contacts.filter((contact) => isCurrent(contact, node));
  const isSilent = (id: NodeId) => id !== node.id && !answered.some(({ nodeId }) => nodeId === id);
  return (node.instances?.ids ?? node.founders).filter(isSilent);
}

function isCurrent({ repliedAtMs }: Contact, { nowMs }: EmptyNode): boolean {
  return isRecent(repliedAtMs, nowMs);
}

function onlyClusterId(contacts: readonly Contact[]): string | undefined {
  const [first, second] = new Set(contacts.map(({ hello }) => hello.clusterId));
  return second === undefined ? first : undefined;
}
