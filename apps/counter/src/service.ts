// One running node of the service: counters and registers over given adapters.

import * as general from "@quorate/cli/internal";
import { checkArgument, shape } from "@quorate/contracts/internal";
import type { RefusalsOf } from "@quorate/state";
import { manifest } from "./manifest.ts";
import { serviceRoutes } from "./routes/service-routes.ts";
import { describeRefusal, serviceState } from "./state/service-state.ts";

/** Counters and registers. */
export type ServiceState = typeof serviceState;

/** Options of `startService`: those of `startNode` and `serve` without what makes this service. */
export type ServiceOptions = general.ServiceOptions<ServiceState>;

/** A running node of the service. */
export type RunningService = general.RunningService<ServiceState>;

export const definition: general.ServiceDefinition<ServiceState> = {
  state: serviceState,
  version: manifest().version,
  routes: serviceRoutes,
  // The state refuses with these codes and facts alone, and otherwise with those of @quorate/state.
  describeRefusal: (code, facts) => describeRefusal({ code, facts } as RefusalsOf<ServiceState>),
};

/** Starts a node of the service. Rejects with what `startNode` and `serve` reject with. */
export async function startService(options: ServiceOptions): Promise<RunningService> {
  checkArgument(shape.anyObject, "options", options);
  return general.startService(definition, options);
}
