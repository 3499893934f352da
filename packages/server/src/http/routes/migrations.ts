// `POST /v1/cluster/migrations` runs the migrations defined by the release this node is running.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { Hono } from "hono";
import * as v from "valibot";
import { scopeOf } from "../context.ts";
import { builtInAdminRoute } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { redirectIfPreferred } from "../requests/redirect-preference.ts";
import { validateJson } from "../requests/validators.ts";
import { sendJson } from "../responses/success.ts";

/**
 * The request fails if the migration goes this long without completing a slice. Retrying the
 * request resumes the interrupted step.
 */
const PROGRESS_TIMEOUT_MS = 10_000;

export function migrationRoutes(node: Pick<StateNode<State>, "migrate" | "machine">): Hono {
  return new Hono().post(
    "/v1/cluster/migrations",
    builtInAdminRoute(),
    operation({
      summary: "Run the migrations in this node's release; each step is applied exactly once",
      responses: { 200: v.object({ steps: v.array(v.string()) }) },
    }),
    validateJson({}),
    async (c) => {
      redirectIfPreferred(c);
      await scopeOf(c).writes.track(() => node.migrate({ timeoutMs: PROGRESS_TIMEOUT_MS }));
      const steps = node.machine.tables.migrations.steps.map(({ name }) => name);
      return sendJson(c, { steps });
    },
  );
}
