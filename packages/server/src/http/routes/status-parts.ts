// The routes under `/v1/status` for details that aren't in the node's own status. They're separate
// so that `GET /v1/status` stays small, and never has to wait for a peer or a hanging disk.

import { Hono } from "hono";
import * as v from "valibot";
import { type DiskUsage, measureDisk } from "../../node/disk-usage.ts";
import { builtIn } from "../middleware/roles.ts";
import { whole } from "../responses/schemas.ts";
import { sendJson } from "../responses/success.ts";
import type { Service } from "../service.ts";
import { conditionSchema } from "./status.ts";

const text = v.string();
const optionalNumber = v.optional(v.number());

const leaderSchema = v.object({
  leader: v.nullable(
    v.object({
      id: text,
      ...v.entriesFromList(["term", "commitIndex", "tolerates", "contactTimeoutMs"], whole),
      members: v.array(
        v.object({
          id: text,
          voter: v.boolean(),
          state: text,
          ...v.entriesFromList(["matchIndex", "lastContactMs", "roundTripMs"], optionalNumber),
        }),
      ),
      conditions: v.array(conditionSchema),
    }),
  ),
});

const minuteSchema = v.object({
  id: text,
  samples: v.array(
    v.object({
      ...v.entriesFromList(["timeMs", "term", "commitIndex"], whole),
      role: text,
      leaderId: v.optional(text),
      members: v.array(v.object({ id: text, state: text })),
    }),
  ),
});

const quota = v.object({ used: whole, limit: whole });
const usageSchema = v.object({
  keys: whole,
  stateBytes: quota,
  resultBytes: quota,
  sessions: quota,
  disk: v.optional(v.object({ dataBytes: whole, freeBytes: whole, totalBytes: whole })),
});

export function statusPartRoutes({ node, minute }: Service): Hono {
  // Concurrent requests share one measurement so that they can't exhaust the thread pool.
  let measuring: Promise<DiskUsage | undefined> | undefined;
  const measure = (directory: string) =>
    measureDisk(directory)
      .catch(() => undefined)
      .finally(() => (measuring = undefined));

  return new Hono()
    .get(
      "/v1/status/leader",
      builtIn(
        "monitor",
        "Get the leader's view of the cluster, or null if no leader responds",
        leaderSchema,
      ),
      async (c) => {
        const view = await node.leaderView();
        // Replication progress is served by the member list instead.
        const leader = view === undefined ? null : { ...view, replication: undefined };
        return sendJson(c, { leader });
      },
    )
    .get(
      "/v1/status/minute",
      builtIn("monitor", "Get this node's view of the cluster over the last minute", minuteSchema),
      (c) => sendJson(c, { id: node.id, samples: minute.samples() }),
    )
    .get(
      "/v1/status/usage",
      builtIn("monitor", "Get this node's disk and quota usage", usageSchema),
      async (c) => {
        if (node.dataDirectory !== undefined) measuring ??= measure(node.dataDirectory);
        const disk = await measuring;
        const size = node.machine.size();
        const { limits } = node.machine;
        const usage: v.InferOutput<typeof usageSchema> = {
          keys: size.keys,
          stateBytes: { used: size.bytes, limit: limits.maxStateBytes },
          resultBytes: { used: size.resultBytes, limit: limits.maxResultBytes },
          sessions: { used: size.sessions, limit: limits.maxSessions },
          disk,
        };
        return sendJson(c, usage);
      },
    );
}
