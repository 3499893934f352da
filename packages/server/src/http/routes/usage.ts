// `GET /v1/status/usage` reports this node's disk and quota usage. It's separate from the status
// route because measuring disk usage is slower, and can hang if the disk does.

import { Hono } from "hono";
import * as v from "valibot";
import { type DiskUsage, measureDisk } from "../../node/disk-usage.ts";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { whole } from "../responses/schemas.ts";
import { sendJson } from "../responses/success.ts";
import type { Service } from "../service.ts";

const quota = v.object({ used: whole, limit: whole });
const usageSchema = v.object({
  keys: whole,
  stateBytes: quota,
  resultBytes: quota,
  sessions: quota,
  disk: v.optional(v.object({ dataBytes: whole, freeBytes: whole, totalBytes: whole })),
});

export function usageRoutes({ node }: Service): Hono {
  // Concurrent requests share one measurement so that they can't exhaust the thread pool.
  let measuring: Promise<DiskUsage | undefined> | undefined;
  const measure = (directory: string) =>
    measureDisk(directory)
      .catch(() => undefined)
      .finally(() => (measuring = undefined));

  return new Hono().get(
    "/v1/status/usage",
    requireRole("monitor"),
    operation({
      summary: "Get this node's disk and quota usage",
      responses: { 200: usageSchema },
    }),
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
