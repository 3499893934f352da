// `POST /v1/cluster/migrations` runs the migrations defined by the release this node is running.

import { Hono } from "hono";
import * as v from "valibot";
import { scopeOf } from "../context.ts";
import { builtIn } from "../middleware/roles.ts";
import { redirectIfPreferred } from "../requests/parameters.ts";
import { validateJson } from "../requests/validators.ts";
import { sendJson } from "../responses/success.ts";
import type { Service } from "../service.ts";

/**
 * The request fails if the migration goes this long without completing a slice. Retrying the
 * request resumes the interrupted step.
 */
const PROGRESS_TIMEOUT_MS = 10_000;

export function migrationRoutes({ node }: Service): Hono {
  return new Hono().post(
    "/v1/cluster/migrations",
    builtIn(
      "admin",
      "Run the migrations in this node's release; each step is applied exactly once",
      v.object({ steps: v.array(v.string()) }),
    ),
    validateJson({}),
    async (c) => {
      redirectIfPreferred(c);
      await scopeOf(c).writes.track(() => node.migrate({ timeoutMs: PROGRESS_TIMEOUT_MS }));
      const steps = node.machine.tables.migrations.steps.map(({ name }) => name);
      return sendJson(c, { steps });
    },
  );
}
