// Starts one node of a service over given adapters, and serves it.

import {
  type EphemeralNodeOptions,
  type StartNodeOptions,
  startNode,
  type StateNode,
} from "@quorate/node";
import type { CommandFailure, State } from "@quorate/state";
import { type RunningService as Served, serve, type ServeOptions } from "@quorate/server";
import type { ServiceDefinition } from "./definition.ts";

/** Options of `startService`: those of `startNode` and `serve` without what makes this service. */
export type ServiceOptions<S extends State = State> = (
  | Omit<StartNodeOptions<S>, "state">
  | Omit<EphemeralNodeOptions<S>, "state">
) &
  Omit<ServeOptions<S>, "routes" | "version" | "describeRefusal">;

/** A running node of the service. */
export type RunningService<S extends State = State> = Served & { readonly node: StateNode<S> };

/**
 * Numbers take up to nine bytes in a call, and four in JSON. With this limit, every body that HTTP
 * accepts fits.
 */
const maxCommandBytes = 2.5 * 1024 * 1024;

/** Starts a node of the service. Rejects with what `startNode` and `serve` reject with. */
export async function startService<S extends State>(
  { state, ...serveOptions }: ServiceDefinition<S>,
  options: ServiceOptions<S>,
): Promise<RunningService<S>> {
  const { onDefect = console.error } = options;
  const limits = { maxCommandBytes, ...options.limits };
  const onCommandFailed = ({ path, error }: CommandFailure): void =>
    onDefect(new Error(`the command ${path} has thrown`, { cause: error }));
  const node = await startNode({
    onCommandFailed,
    ...options,
    limits,
    state,
  });
  try {
    const served = await serve(node, {
      // The log has all notices, from the monitor of the node.
      onNotice: () => {},
      ...options,
      ...serveOptions,
    });
    return { ...served, node };
  } catch (error) {
    await node.close();
    throw error;
  }
}
