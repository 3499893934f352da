// All routes of the service that read or change its state.

import type { DeclareRoutes } from "@quorate/server/http";
import type { serviceState } from "../state/service-state.ts";
import { batchRoute } from "./batch.ts";
import { changesRoute } from "./changes.ts";
import { counterRoutes } from "./counters.ts";
import { registerRoutes } from "./registers.ts";
import { watchRoute } from "./watch.ts";

/** Counters, registers, and watches on both. */
export const serviceRoutes: DeclareRoutes<typeof serviceState> = (http, call, read) => {
  counterRoutes(http, call, read);
  registerRoutes(http, call, read);
  batchRoute(http);
  watchRoute(http);
  changesRoute(http);
};
