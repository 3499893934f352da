// One running node of the service, independent of how it was configured: counters and registers over given adapters.

import { checkArgument, shape } from "@quorate/contracts/internal";
import {
  type EphemeralNodeOptions,
  type StartNodeOptions,
  startNode,
  type StateNode,
} from "@quorate/node";
import type { CommandFailure, RefusalsOf } from "@quorate/state";
import { manifest } from "./manifest.ts";
import { serviceRoutes } from "./routes/service-routes.ts";
import { type RunningService as Served, serve, type ServeOptions } from "@quorate/server";
import { describeRefusal, serviceState } from "./state/service-state.ts";

/** Counters and registers. */
export type ServiceState = typeof serviceState;

/** Options of `startService`: those of `startNode` and `serve` without what makes this service. */
export type ServiceOptions = (
  | Omit<StartNodeOptions<ServiceState>, "state">
  | Omit<EphemeralNodeOptions<ServiceState>, "state">
) &
  Omit<ServeOptions<ServiceState>, "routes" | "version" | "describeRefusal">;

/** A running node of the service. */
export type RunningService = Served & { readonly node: StateNode<ServiceState> };

/**
 * Numbers take up to nine bytes in a call, and four in JSON. With this limit, every body that HTTP
 * accepts fits.
 */
const maxCommandBytes = 2.5 * 1024 * 1024;

/** Starts a node of the service. Rejects with what `startNode` and `serve` reject with. */
export async function startService(options: ServiceOptions): Promise<RunningService> {
  checkArgument(shape.anyObject, "options", options);
  const { onDefect = console.error } = options;
  const limits = { maxCommandBytes, ...options.limits };
  const onCommandFailed = ({ path, error }: CommandFailure): void =>
    onDefect(new Error(`the command ${path} has thrown`, { cause: error }));
  const node = await startNode({
    onCommandFailed,
    ...options,
    limits,
    state: serviceState,
  });
  try {
    const served = await serve(node, {
      // The log has all notices, from the monitor of the node.
      onNotice: () => {},
      ...options,
      version: manifest().version,
      routes: serviceRoutes,
      // The state refuses with these codes and facts alone, and otherwise with those of @quorate/state.
      describeRefusal: (code, facts) =>
        describeRefusal({ code, facts } as RefusalsOf<ServiceState>),
    });
    return { ...served, node };
  } catch (error) {
    await node.close();
    throw error;
  }
}
