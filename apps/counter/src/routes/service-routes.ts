// The Hono app that combines all the routes for reading and updating the service's state.

import { Hono, strictRoutes } from "@quorate/server/http";
import { batchRoutes } from "./batch.ts";
import { changeRoutes } from "./changes.ts";
import { counterRoutes } from "./counters.ts";
import { lockRoutes } from "./locks.ts";
import { registerRoutes } from "./registers.ts";
import { watchRoutes } from "./watch.ts";

const routes = new Hono()
  .route("/v1/counters", counterRoutes)
  .route("/v1/registers", registerRoutes)
  .route("/v1", lockRoutes)
  .route("/v1/batch", batchRoutes)
  .route("/v1/watch", watchRoutes)
  .route("/v1/changes", changeRoutes);

export const serviceRoutes: Hono = strictRoutes(routes);
