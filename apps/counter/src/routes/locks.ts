// Routes for listing locks and jobs.

import type { ListOptions } from "@quorate/locks";
import {
  callersOf,
  Hono,
  operation,
  optional,
  pageQuery,
  respond,
  responseSchema,
  validateQuery,
} from "@quorate/server/http";
import * as v from "valibot";
import { serviceState } from "../state/service-state.ts";

const { read } = callersOf(serviceState);

const lock = v.object({
  name: v.string(),
  owner: v.string(),
  token: optional(
    v.pipe(v.number(), v.integer()),
    "Omitted while the lock is passing from one holder to the next.",
  ),
  ttlMs: v.number(),
  remainingMs: v.number(),
  isRevoked: v.boolean(),
  waiting: v.array(v.string()),
});
const run = v.looseObject({ dueAt: v.number() });
const job = v.object({
  name: v.string(),
  state: v.picklist(["idle", "running", "interrupted", "blocked"]),
  latestDueAt: v.number(),
  blockedForMs: optional(
    v.number(),
    "Only present if the job is blocked because a clock was wrong.",
  ),
  lastRun: optional(run, "The most recently finished run."),
  isFailing: v.boolean(),
  running: v.array(run),
  incomplete: v.array(run),
});

const next = v.nullable(v.string());

export const lockRoutes: Hono = new Hono();

lockRoutes.get(
  "/locks",
  operation({
    summary: "List held locks",
    kind: "read",
    responses: { 200: responseSchema({ locks: v.array(lock), next }) },
  }),
  validateQuery(pageQuery),
  async (c) => {
    const page = await read.locks.list(pageOf(c.req.valid("query")), c);
    return respond(c, { locks: page.locks, next: page.next ?? null });
  },
);

lockRoutes.get(
  "/jobs",
  operation({
    summary: "List jobs",
    kind: "read",
    responses: { 200: responseSchema({ jobs: v.array(job), next }) },
  }),
  validateQuery(pageQuery),
  async (c) => {
    const page = await read.locks.listJobs(pageOf(c.req.valid("query")), c);
    return respond(c, { jobs: page.jobs, next: page.next ?? null });
  },
);

/** Treats an empty `after` query parameter as a request for the first page. */
function pageOf({ prefix, after, limit }: ListOptions): ListOptions {
  return { prefix, after: after || undefined, limit };
}
