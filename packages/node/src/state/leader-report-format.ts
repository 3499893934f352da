// Defines the report that a leader sends to its followers, and the schema that validates it.

import { schema } from "@quorate/contracts/adapter-kit";
import type { Condition, ElectionCompleted, MemberHealth } from "@quorate/raft";
import { electionReasons } from "@quorate/raft/internal";
import type { MemberProgress, Replication } from "./replication.ts";

/**
 * The leader's view of the cluster. It doesn't contain any timestamps, so it isn't affected by
 * clock skew.
 */
export type LeaderView = {
  readonly id: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly tolerates: number;
  /** A node is reported as `silent` if it hasn't responded for this long. */
  readonly contactTimeoutMs: number;
  readonly members: readonly Omit<MemberHealth, "lastError" | "version">[];
  readonly conditions: readonly Condition[];
  readonly replication: Replication;
};

export type Report = {
  readonly election: ElectionCompleted | undefined;
  /** Absent if the sender is no longer the leader. */
  readonly view?: LeaderView | undefined;
  /** The sender's wall-clock time, in milliseconds since the Unix epoch. */
  readonly timeMs?: number | undefined;
};

const { flag, listOf, number, object, oneOf, optional, text, wholeNumber } = schema;
const count = wholeNumber({ from: 0 });
const electionSchema = object<ElectionCompleted>({
  type: oneOf("electionCompleted"),
  term: count,
  leaderId: text,
  reason: oneOf(...electionReasons),
  previousLeaderId: optional(text),
  previousTerm: optional(count),
  isFirst: optional(flag),
  silentMs: count,
  rounds: count,
  asked: listOf(text),
  votes: listOf(text),
  rejections: listOf(object<ElectionCompleted["rejections"][number]>({ from: text, reason: text })),
  disconnectedAtMs: optional(count),
  startedAtMs: count,
  wonAtMs: count,
  committedAtMs: count,
  pauseMs: optional(count),
  leaderless: optional(object({ fromMs: number, untilMs: number })),
  clockOffsetMs: optional(number),
});

const memberSchema = object<LeaderView["members"][number]>({
  id: text,
  voter: flag,
  state: text,
  matchIndex: optional(count),
  lastContactMs: optional(number),
  roundTripMs: optional(number),
});

const conditionSchema = object<Condition>({
  code: text,
  reason: optional(text),
  detail: text,
  hint: optional(text),
  peer: optional(text),
  rejectsWrites: optional(flag),
  lacksInitialVoters: optional(flag),
  competingVoters: optional(listOf(text)),
});

const progressSchema = object<MemberProgress>({
  id: text,
  matchIndex: count,
  lagEntries: count,
  behind: flag,
  lastContactMs: number,
  mismatchedIncarnation: optional(text),
});

const viewSchema = object<LeaderView>({
  id: text,
  term: count,
  commitIndex: count,
  tolerates: count,
  contactTimeoutMs: number,
  members: listOf(memberSchema),
  conditions: listOf(conditionSchema),
  replication: object<Replication>({
    members: listOf(progressSchema),
    conditions: listOf(conditionSchema),
  }),
});

export const reportSchema: schema.Schema = object<Report>({
  election: optional(electionSchema),
  view: optional(viewSchema),
  timeMs: optional(number),
});
