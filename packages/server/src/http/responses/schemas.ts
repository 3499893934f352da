// Shared response schemas for the OpenAPI document. Future versions may add fields.

import * as v from "valibot";
import { checkSchemas, optional } from "../requests/schemas.ts";

const text = v.string();
export const whole: v.GenericSchema = v.pipe(v.number(), v.integer());
export const leader: v.GenericSchema = v.object({ id: text, http: text });
const address = v.nullable(text);
/** A member's replication progress, which only the leader reports. */
export const progress: Record<"matchIndex" | "lastContactMs", v.GenericSchema> = {
  matchIndex: v.optional(whole),
  lastContactMs: v.optional(whole),
};

/**
 * Returns the schema for a body sent by `respond`, which has the given fields plus `index` and
 * `term`.
 */
export function responseSchema(fields: v.ObjectEntries): v.GenericSchema {
  checkSchemas(fields);
  return v.object({ ...fields, index: whole, term: whole });
}

/** The fields of a `streamChanges` event, apart from `writes`. */
export const changeFields: v.ObjectEntries = {
  beginsCopy: optional(
    v.literal(true),
    "Marks the start of a full copy. Discard any records you received earlier.",
  ),
  cursor: optional(
    v.string(),
    "Use this to resume after this event. Omitted while a copy is still in progress.",
  ),
};

/**
 * The cluster fields are optional because errors raised before routing or authentication don't
 * include them.
 */
export const problem: v.GenericSchema = v.looseObject({
  ...v.entriesFromList(["type", "title", "detail", "code", "hint"], text),
  status: whole,
  reason: v.optional(
    v.pipe(text, v.description("Distinguishes between different causes of the same error code.")),
  ),
  retryable: v.boolean(),
  outcome: v.pipe(
    v.picklist(["none", "unknown"]),
    v.description("If `none`, the write didn't take effect and never will."),
  ),
  ...v.entriesFromList(["instance", "node"], v.optional(text)),
  leader: v.nullish(leader),
  term: v.optional(whole),
});

export const probe: v.GenericSchema = v.object({ status: v.literal("ok") });

export const newLeader: v.GenericSchema = v.object({
  leader: v.object({ id: text, name: v.optional(text), http: address }),
  term: whole,
  notice: v.optional(text),
});

export const takenSnapshot: v.GenericSchema = responseSchema({
  node: text,
  sizeBytes: whole,
  firstIndex: whole,
});

export const members: v.GenericSchema = v.object({
  cluster: text,
  clusterId: v.nullable(text),
  leaderId: v.optional(text),
  leader: v.nullable(leader),
  term: whole,
  configurationIndex: whole,
  committed: v.boolean(),
  desiredVoters: v.optional(whole),
  members: v.array(
    v.object({
      id: text,
      name: text,
      role: v.picklist(["voter", "learner"]),
      priority: whole,
      store: v.picklist(["current", "replaced", "unknown"]),
      ...v.entriesFromList(["promotes", "leaving"], v.boolean()),
      ...v.entriesFromList(["peer", "http", "client"], address),
      lagEntries: v.optional(whole),
      behind: v.optional(v.boolean()),
      ...progress,
    }),
  ),
  conditions: v.array(v.object({ code: text, detail: text, hint: text, peer: v.optional(text) })),
});

/** Events have additional fields, depending on their type. */
export const event: v.GenericSchema = v.looseObject({
  ...v.entriesFromList(["id", "node", "type", "level", "text"], text),
  timeMs: v.number(),
});
