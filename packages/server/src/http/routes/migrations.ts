// The route that runs the migrations of this node's release.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import * as v from "valibot";
import { checkedRoute, type Route } from "../operation.ts";

/** The request fails if no slice succeeds for this long, in ms. A repetition continues the step. */
const PROGRESS_TIMEOUT_MS = 10_000;

const operation = {
  summary: "Run the migrations of this node's release; each step takes effect once",
  role: "admin",
  body: {},
  responses: { 200: v.object({ steps: v.array(v.string()) }) },
} as const;

export function migrationsRoute(node: Pick<StateNode<State>, "migrate" | "machine">): Route {
  return checkedRoute(["POST", "/v1/cluster/migrations"], operation, async () => {
    await node.migrate({ timeoutMs: PROGRESS_TIMEOUT_MS });
    const steps = node.machine.tables.migrations.steps.map(({ name }) => name);
    return Response.json({ steps }, { headers: { "cache-control": "no-store" } });
  });
}
