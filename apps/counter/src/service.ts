// Starts a node of this service inside another program, without a configuration file.

import * as embedded from "@quorate/cli/service";
import { definition } from "./definition.ts";
import type { ServiceState } from "./state/service-state.ts";

/** The options of `startNode` and of `serve`, except those that `definition` sets. */
export type ServiceOptions = embedded.ServiceOptions<ServiceState>;

/** A running node of the service. */
export type RunningService = embedded.RunningService<ServiceState>;

/** Starts a node of the service. Rejects with the errors of `startNode` and `serve`. */
export function startService(options: ServiceOptions): Promise<RunningService> {
  return embedded.startService(definition, options);
}
