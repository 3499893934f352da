// `GET /v1/status/leader` and `GET /v1/status/minute` return details that aren't in the node's own
// status. They're separate routes so that `GET /v1/status` stays small and never has to wait for a
// peer.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { Hono } from "hono";
import * as v from "valibot";
import type { LastMinute } from "../../node/last-minute.ts";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { whole } from "../responses/schemas.ts";
import { sendJson } from "../responses/success.ts";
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

export function statusPartRoutes(
  node: Pick<StateNode<State>, "id" | "leaderView">,
  minute: LastMinute,
): Hono {
  return new Hono()
    .get(
      "/v1/status/leader",
      requireRole("monitor"),
      operation({
        summary: "Get the leader's view of the cluster, or null if no leader responds",
        responses: { 200: leaderSchema },
      }),
      async (c) => {
        const view = await node.leaderView();
        // Replication progress is served by the member list instead.
        const leader = view === undefined ? null : { ...view, replication: undefined };
        return sendJson(c, { leader });
      },
    )
    .get(
      "/v1/status/minute",
      requireRole("monitor"),
      operation({
        summary: "Get this node's view of the cluster over the last minute",
        responses: { 200: minuteSchema },
      }),
      (c) => sendJson(c, { id: node.id, samples: minute.samples() }),
    );
}
