// All routes of the service that read or change its state.

import type { DeclareRoutes } from "@quorate/server/http";
import type { serviceState } from "../state/service-state.ts";
import { batchRoute } from "./batch.ts";
import { changesRoute } from "./changes.ts";
import { counterRoutes } from "./counters.ts";
import { lockRoutes } from "./locks.ts";
import { registerRoutes } from "./registers.ts";
import { watchRoute } from "./watch.ts";

/** Counters, registers, watches on both, and the lists of locks and jobs. */
export const serviceRoutes: DeclareRoutes<typeof serviceState> = (http, call, read) => {
  counterRoutes(http, call, read);
  registerRoutes(http, call, read);
  lockRoutes(http, call, read);
  batchRoute(http);
  watchRoute(http);
  changesRoute(http);
};
