// Embeds a counter service node in another application, without needing a config file.

import * as embedded from "@quorate/cli/service";
import { guardPrefixDeletion, type ServiceAuthorization } from "./authorization.ts";
import { definition } from "./definition.ts";
import type { ServiceState } from "./state/service-state.ts";

/**
 * The combined options for `startNode` and `serve`, excluding those that `definition` already sets.
 */
export type ServiceOptions = embedded.ServiceOptions<ServiceState> & {
  readonly authorize?: ServiceAuthorization | undefined;
};

/** A running counter service node. */
export type RunningService = embedded.RunningService<ServiceState>;

/** Starts a counter service node. Rejects with the same errors as `startNode` and `serve`. */
export async function startService(options: ServiceOptions): Promise<RunningService> {
  if (options?.authorize === undefined) return embedded.startService(definition, options);
  const authorize = guardPrefixDeletion(options.authorize);
  return embedded.startService(definition, { ...options, authorize });
}
