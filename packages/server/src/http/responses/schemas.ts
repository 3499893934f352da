// The schemas of the built-in responses, for the OpenAPI document. Later versions may add members.

import { checkArgument, shape } from "@quorate/contracts/internal";
import * as v from "valibot";
import { optional } from "../requests/schemas.ts";

const text = v.string();
const whole = v.pipe(v.number(), v.integer());
const leader = v.object({ id: text, http: text });
const address = v.nullable(text);
const progress = { matchIndex: v.optional(whole), lastContactMs: v.optional(whole) };

/** Returns the schema of the body that `answer` sends: these members, with `index` and `term`. */
export function answerSchema(members: v.ObjectEntries): v.GenericSchema {
  checkArgument(shape.anyObject, "members", members);
  return v.object({ ...members, index: whole, term: whole });
}

/** The members of an event of `streamChanges`, besides `writes`. */
export const changeMembers: v.ObjectEntries = {
  beginsCopy: optional(v.literal(true), "The first part of a copy: discard all earlier records."),
  cursor: optional(v.string(), "Continues after this event. Absent until a copy is complete."),
};

/** Problems from before routing and authentication have no facts about the cluster. */
export const problem: v.GenericSchema = v.looseObject({
  ...v.entriesFromList(["type", "title", "detail", "code", "hint"], text),
  status: whole,
  retryable: v.boolean(),
  outcome: v.pipe(
    v.picklist(["none", "unknown"]),
    v.description("none: the write has not happened, and will not."),
  ),
  ...v.entriesFromList(["instance", "node"], v.optional(text)),
  leader: v.nullish(leader),
  term: v.optional(whole),
});

export const probe: v.GenericSchema = v.object({ status: v.literal("ok") });

export const newLeader: v.GenericSchema = v.object({ leader, term: whole });

export const takenSnapshot: v.GenericSchema = answerSchema({
  node: text,
  sizeBytes: whole,
  firstIndex: whole,
});

export const members: v.GenericSchema = v.object({
  cluster: text,
  clusterId: v.nullable(text),
  leader: v.nullable(leader),
  term: whole,
  configurationIndex: whole,
  committed: v.boolean(),
  members: v.array(
    v.object({
      id: text,
      role: v.picklist(["voter", "learner"]),
      priority: whole,
      store: v.picklist(["current", "replaced", "unknown"]),
      ...v.entriesFromList(["promotes", "leaving"], v.boolean()),
      ...v.entriesFromList(["peer", "http", "client"], address),
      ...v.entriesFromList(["lagEntries", "lagMs"], v.optional(v.number())),
      ...progress,
    }),
  ),
  warnings: v.array(v.object({ code: text, detail: text, hint: text, peer: v.optional(text) })),
});

const lastError = v.optional(
  v.object({ code: text, detail: text, timeMs: v.number(), current: v.boolean() }),
);
const certificate = v.object({
  fingerprint: text,
  validUntilMs: whole,
  issuer: text,
  authorities: v.array(text),
});
const election = v.object({
  ...v.entriesFromList(["type", "leaderId", "reason"], text),
  ...v.entriesFromList(["term", "rounds"], whole),
  ...v.entriesFromList(
    ["silentMs", "startedAtMs", "wonAtMs", "committedAtMs", "pauseMs"],
    v.number(),
  ),
  ...v.entriesFromList(["asked", "votes"], v.array(text)),
  previousLeaderId: v.optional(text),
  refusals: v.array(v.object({ from: text, reason: text })),
});

export const status: v.GenericSchema = v.object({
  ...v.entriesFromList(["cluster", "id", "role", "stateHash"], text),
  ...v.entriesFromList(["term", "commitIndex", "lastApplied", "lastIndex", "firstIndex"], whole),
  ...v.entriesFromList(["heartbeatMs", "timeMs"], v.number()),
  ...v.entriesFromList(["leaderContactMs", "tolerates"], v.optional(whole)),
  ...v.entriesFromList(["diagnosis", "version"], v.optional(text)),
  limits: v.record(text, whole),
  electionTimeoutMs: v.array(v.number()),
  clusterId: v.nullable(text),
  votedFor: v.nullable(text),
  leader: v.nullable(leader),
  members: v.array(
    v.object({
      id: text,
      voter: v.boolean(),
      state: text,
      http: address,
      lastError,
      roundTripMs: v.optional(v.number()),
      ...progress,
    }),
  ),
  problems: v.array(
    v.object({
      code: text,
      detail: text,
      peer: v.optional(text),
      refusesWrites: v.optional(v.boolean()),
    }),
  ),
  broker: v.optional(v.object({ name: text, connected: v.boolean(), lastError })),
  certificates: v.optional(v.record(text, certificate)),
  lastElection: v.optional(election),
});

/** Further members depend on the type. */
export const event: v.GenericSchema = v.looseObject({
  ...v.entriesFromList(["id", "node", "type", "level", "text"], text),
  timeMs: v.number(),
});
