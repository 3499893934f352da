// The routes that list locks and jobs.

import type { ListOptions, LocksState } from "@quorate/locks";
import { answerSchema, type DeclareRoutes, optional, pageQuery } from "@quorate/server/http";
import * as v from "valibot";

const lock = v.object({
  name: v.string(),
  owner: v.string(),
  token: optional(v.number(), "Absent in the moment between two holders."),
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
  blockedForMs: optional(v.number(), "Present if a wrong clock has blocked the job."),
  lastRun: optional(run, "The run that has finished last."),
  running: v.array(run),
  incomplete: v.array(run),
});

const list = { kind: "read", query: pageQuery } as const;
const next = v.nullable(v.string());
const operations = {
  locks: {
    ...list,
    summary: "List the locks that are held",
    responses: { 200: answerSchema({ locks: v.array(lock), next }) },
  },
  jobs: {
    ...list,
    summary: "List the jobs",
    responses: { 200: answerSchema({ jobs: v.array(job), next }) },
  },
} as const;

export const lockRoutes: DeclareRoutes<{ locks: LocksState }> = (http, _call, read) => {
  http.get("/v1/locks", operations.locks, async (exchange, request) => {
    const page = await read.locks.list(pageOf(request), exchange);
    return exchange.answer({ locks: page.locks, next: page.next ?? null });
  });
  http.get("/v1/jobs", operations.jobs, async (exchange, request) => {
    const page = await read.locks.listJobs(pageOf(request), exchange);
    return exchange.answer({ jobs: page.jobs, next: page.next ?? null });
  });
};

/** In a URL, an empty `after` means the first page. */
function pageOf({ prefix, after, limit }: ListOptions): ListOptions {
  return { prefix, after: after || undefined, limit };
}
