// The content of an announcement: everything that a node must check before it admits the messages
// of another process.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../../loop/json.ts";
import { type Descent, descentSchema } from "../identity/descent.ts";
import {
  historySchema,
  stampOf,
  type StoreHistory,
  type StoreVersion,
} from "../identity/store-history.ts";

/**
 * - `bootstrap`: the store is empty, and the node takes part in the first election of a cluster.
 * - `waiting`: the store is empty, and the node waits for a leader.
 * - `member`: the store has data of the cluster `clusterId`.
 */
export type Stage = "bootstrap" | "waiting" | "member";

/**
 * The two steps of a departure:
 *
 * - `drain`: the node gives up its leadership and its vote, but still makes calls.
 * - `cluster`: the node is about to stop, and asks to be removed.
 */
export type Leaving = "drain" | "cluster";

/** The part of an announcement that is equal for all peers. Each change is announced at once. */
export type Introduction = {
  readonly clusterId: string;
  /** The origin of a restored cluster. It changes only together with `clusterId`. */
  readonly descent?: Descent | undefined;
  readonly stage: Stage;
  readonly history: StoreHistory;
  /**
   * The voters with which the sender would bootstrap a cluster if it lost its disk. Undefined if it
   * would not bootstrap a cluster.
   */
  readonly initialVoters?: readonly NodeId[] | undefined;
  /** The initial voters that an empty node with `peers` has chosen. */
  readonly choice?: readonly NodeId[] | undefined;
  /** The sender's own address, in the form that the log stores. */
  readonly address?: string | undefined;
  /** The index of the latest configuration in the sender's log. */
  readonly configurationIndex: number;
  /** The sender's option `voters`. */
  readonly voters?: number | undefined;
  readonly leaving?: Leaving | undefined;
  /** From a leader with the option `voters`: the runs of the learners that may report ready. */
  readonly readyRuns?: readonly number[] | undefined;
};

/** An introduction, with the fields that depend on the receiver or on the moment. */
export type Announcement = Introduction & {
  /** Grows with each announcement of one process. */
  readonly sequence: number;
  /** True if the sender resends this announcement until it receives a reply. */
  readonly wantsReply: boolean;
  /** The sequence number of the announcement to which this announcement replies. */
  readonly replyTo?: number | undefined;
  readonly isLeader: boolean;
  /** The number of voters of the sender's cluster, if the sender is one of them. */
  readonly voterCount?: number | undefined;
  /** False while the sender's log can contain no acknowledged write. */
  readonly mayHaveCommitted: boolean;
  /** True if the sender is stopping because its store is an older copy. */
  readonly isOlderCopy: boolean;
  /** True if the sending process has voted, has led, or has acknowledged entries or a snapshot. */
  readonly hasPromised: boolean;
  /** Set while the sender contests a restart of the receiver. See identity/restart-verifier.ts. */
  readonly contestedMark?: number | undefined;
  /** The other nodes, with the peer addresses that the sender uses. */
  readonly routes: readonly { readonly id: NodeId; readonly address: string }[];
  /** The latest versions of the receiver's stores that the sender has seen. */
  readonly known: readonly StoreVersion[];
  /** The incarnation that the sender's configuration records for the receiver. */
  readonly recordedIncarnation?: string | undefined;
  /** The index of the sender's committed configuration, if the receiver is not a member of it. */
  readonly excludedAtIndex?: number | undefined;
  /** From a leader: the receiver's `leaving`, once that step is complete. */
  readonly released?: Leaving | undefined;
};

/** The longest list of routes or of known stores in one announcement. */
export const MAX_LISTED = 32;

const { count, flag, is, listOf, object, oneOf, optional } = schema;

const textUpTo = (length: number): schema.Schema =>
  is(
    `1 to ${length} characters`,
    (value) => typeof value === "string" && value !== "" && value.length <= length,
  );
const listUpTo = (length: number, element: schema.Schema): schema.Schema => {
  const short = is("a short list", (value) => Array.isArray(value) && value.length <= length);
  const elements = listOf(element);
  return (value, path) => short(value, path) ?? elements(value, path);
};
const name = schema.id;
const address = textUpTo(1024);
const version = object<StoreVersion>({
  incarnation: name,
  generation: count,
  run: count,
  mark: count,
});

const leaving = optional(oneOf("drain", "cluster"));

const announcementSchema = object<Announcement>({
  clusterId: name,
  descent: optional(descentSchema),
  stage: oneOf("bootstrap", "waiting", "member"),
  history: historySchema,
  initialVoters: optional(listUpTo(256, name)),
  choice: optional(listUpTo(256, name)),
  configurationIndex: count,
  voters: optional(schema.wholeNumber({ from: 1 })),
  leaving,
  readyRuns: optional(listUpTo(256, count)),
  sequence: count,
  wantsReply: flag,
  replyTo: optional(count),
  isLeader: flag,
  voterCount: optional(count),
  mayHaveCommitted: flag,
  isOlderCopy: flag,
  hasPromised: flag,
  contestedMark: optional(count),
  address: optional(address),
  routes: listUpTo(MAX_LISTED, object({ id: name, address })),
  known: listUpTo(MAX_LISTED, version),
  recordedIncarnation: optional(name),
  excludedAtIndex: optional(count),
  released: leaving,
});

export function isSameIntroduction(one: Introduction, other: Introduction): boolean {
  return (
    one.clusterId === other.clusterId &&
    one.stage === other.stage &&
    one.leaving === other.leaving &&
    isSameList(one.readyRuns, other.readyRuns) &&
    stampOf(one.history) === stampOf(other.history) &&
    isSameList(one.initialVoters, other.initialVoters) &&
    isSameList(one.choice, other.choice) &&
    one.address === other.address &&
    one.configurationIndex === other.configurationIndex
  );
}

/** Returns the initial voters of the first election in which an empty sender takes part. */
export function initialVotersOf({ choice, initialVoters }: Introduction): readonly NodeId[] {
  return choice ?? initialVoters ?? [];
}

/** True if both lists are missing, or have the same ids in the same order. */
export function isSameList<Id>(
  one: readonly Id[] | undefined,
  other: readonly Id[] | undefined,
): boolean {
  if (one === undefined || other === undefined) return one === other;
  return one.length === other.length && one.every((id, at) => id === other[at]);
}

/**
 * Encodes an announcement, and shortens its lists until it has at most `maxBytes`. The transport
 * would drop a larger announcement, and the receiver would then admit no message of this node.
 *
 * Routes are dropped first, because they are only hints. The last element of `known` always stays.
 */
export function encodeAnnouncement(announcement: Announcement, maxBytes: number): Uint8Array {
  const data = encodeJson(announcement);
  if (data.length <= maxBytes) return data;
  const { routes, known } = announcement;
  if (routes.length > 0) {
    return encodeAnnouncement({ ...announcement, routes: routes.slice(0, -1) }, maxBytes);
  }
  if (known.length <= 1) return data;
  return encodeAnnouncement({ ...announcement, known: known.slice(1) }, maxBytes);
}

/** Returns undefined if the bytes are not a valid announcement. */
export function decodeAnnouncement(data: Uint8Array): Announcement | undefined {
  // `decodeJson` has checked the value against the schema.
  return decodeJson(data, announcementSchema) as Announcement | undefined;
}
