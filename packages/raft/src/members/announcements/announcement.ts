// Defines the announcement, a handshake message that carries everything a node must check before it
// admits another process's messages.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../../messaging/json.ts";
import { type Descent, descentSchema } from "../identity/descent.ts";
import {
  historySchema,
  stampOf,
  type StoreHistory,
  type StoreVersion,
} from "../identity/store-history.ts";
import { labelFields } from "../peers/addresses.ts";

/**
 * - `bootstrap`: the store is empty and the node is taking part in a cluster's first election.
 * - `waiting`: the store is empty and the node is waiting for a leader.
 * - `member`: the store has data from the cluster identified by `clusterId`.
 */
export type Stage = "bootstrap" | "waiting" | "member";

/**
 * The two steps of a graceful shutdown:
 *
 * - `drain`: the node gives up leadership and its vote, but can still make calls.
 * - `cluster`: the node is about to stop and is asking to be removed.
 */
export type Leaving = "drain" | "cluster";

/**
 * The part of an announcement that's the same for every peer. Any change to it is announced
 * immediately.
 */
export type Introduction = {
  readonly clusterId: string;
  /** Where a restored cluster came from. This only changes when `clusterId` does. */
  readonly descent?: Descent | undefined;
  readonly stage: Stage;
  readonly history: StoreHistory;
  /**
   * The voters that the sender would bootstrap a cluster with if it lost its disk, or undefined if
   * it wouldn't bootstrap one.
   */
  readonly initialVoters?: readonly NodeId[] | undefined;
  /** The initial voters that the sender has chosen, if it's empty and uses the `peers` option. */
  readonly choice?: readonly NodeId[] | undefined;
  /** The sender's own address, in the format stored in the log. */
  readonly address?: string | undefined;
  /** The index of the latest configuration in the sender's log. */
  readonly configurationIndex: number;
  /** The sender's `voters` option. */
  readonly voters?: number | undefined;
  readonly leaving?: Leaving | undefined;
  /**
   * The run IDs of the learners that are allowed to report ready. Only sent by a leader that has
   * the `voters` option.
   */
  readonly readyRuns?: readonly number[] | undefined;
};

/** An introduction plus the fields that vary by receiver or from one announcement to the next. */
export type Announcement = Introduction & {
  /** Increases with every announcement that a process sends. */
  readonly sequence: number;
  /** True if the sender will keep resending this announcement until it gets a reply. */
  readonly wantsReply: boolean;
  /** The sequence number of the announcement being replied to. */
  readonly replyTo?: number | undefined;
  readonly isLeader: boolean;
  /** The sender's `advertise.version` option. */
  readonly version?: string | undefined;
  /** The number of voters in the sender's cluster. Only set if the sender is a voter. */
  readonly voterCount?: number | undefined;
  /** False if the sender's log can't contain any acknowledged writes yet. */
  readonly mayHaveCommitted: boolean;
  /** True if the sender is stopping because its store is an older copy. */
  readonly isOlderCopy: boolean;
  /**
   * True if the sending process has ever voted, been leader, or acknowledged entries or a snapshot.
   */
  readonly hasPromised: boolean;
  /**
   * Set while the sender is contesting the receiver's restart. See identity/restart-verifier.ts.
   */
  readonly contestedMark?: number | undefined;
  /** The peer addresses that the sender uses to reach other nodes. */
  readonly routes: readonly { readonly id: NodeId; readonly address: string }[];
  /** The latest version that the sender has seen of each of the receiver's stores. */
  readonly known: readonly StoreVersion[];
  /** The receiver's incarnation according to the sender's configuration. */
  readonly recordedIncarnation?: string | undefined;
  /**
   * The index of the sender's committed configuration. Only set if the receiver isn't a member of
   * it.
   */
  readonly excludedAtIndex?: number | undefined;
  /** The leader echoes the receiver's `leaving` value here once that shutdown step is complete. */
  readonly released?: Leaving | undefined;
};

/** The maximum number of routes, or of known stores, in one announcement. */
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
  version: labelFields.version,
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

/** Returns the initial voters for the first election that an empty sender is taking part in. */
export function initialVotersOf({ choice, initialVoters }: Introduction): readonly NodeId[] {
  return choice ?? initialVoters ?? [];
}

/** Returns true if both lists are undefined, or if they contain the same IDs in the same order. */
export function isSameList<Id>(
  one: readonly Id[] | undefined,
  other: readonly Id[] | undefined,
): boolean {
  if (one === undefined || other === undefined) return one === other;
  return one.length === other.length && one.every((id, at) => id === other[at]);
}

/**
 * Encodes an announcement, trimming its lists to fit within `maxBytes`. The transport would drop an
 * oversized announcement, and the receiver would then never admit any of our messages.
 *
 * Routes are trimmed first because they're only hints. The last element of `known` is always kept.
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

/** Decodes an announcement, or returns undefined if it's malformed. */
export function decodeAnnouncement(data: Uint8Array): Announcement | undefined {
  // The cast is safe because `decodeJson` validates the value against the schema.
  return decodeJson(data, announcementSchema) as Announcement | undefined;
}
