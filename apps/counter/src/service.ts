// Embeds a counter service node in another application, without needing a config file.

import * as embedded from "@quorate/cli/service";
import { definition } from "./definition.ts";
import type { ServiceState } from "./state/service-state.ts";

/**
 * The combined options for `startNode` and `serve`, excluding those that `definition` already sets.
 */
export type ServiceOptions = embedded.ServiceOptions<ServiceState>;

/** A running counter service node. */
export type RunningService = embedded.RunningService<ServiceState>;

/**
 * Starts a counter service node. Rejects with the same errors as `startNode` and `serve`.
 *
 * @category Start here
 */
export function startService(options: ServiceOptions): Promise<RunningService> {
  return embedded.startService(definition, options);
}
