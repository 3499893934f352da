// Starts one node of a service over given adapters, and serves it. It reads no configuration and
// handles no signals, so an application can also embed it. `server.ts` calls it for `start`.

import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { StateNode } from "@quorate/node";
import { type RunningService as ServedNode, serve, type ServeOptions } from "@quorate/server";
import type { CommandFailure, State } from "@quorate/state";
import type { StartOptions } from "quorate";
import { checkOptions, launch, startOptions } from "quorate/internal";

/** The parts of a service that are the same on all of its nodes. */
export type ServiceDefinition<S extends State> = {
  readonly state: S;
  /** The name of the program, as the title of the OpenAPI document. Default: `Quorate`. */
  readonly name?: string;
  /** The version of the program, for `--version` and for the status of a node. */
  readonly version: string;
  /**
   * A Hono app with the routes of the application, or a function that imports it. With a function,
   * the commands that start no node do not load the routes. Default: none.
   */
  readonly routes?: ServeOptions["routes"] | (() => Promise<ServeOptions["routes"]>);
} & Pick<ServeOptions, "beforeAuthentication" | "describeRejection">;

/** The options of `start` and of `serve`, without those in `ServiceDefinition`. */
export type ServiceOptions<S extends State> = Omit<StartOptions<S>, "state" | "admin"> &
  Omit<ServeOptions, keyof ServiceDefinition<S>>;

/** A running node of a service. */
export type RunningService<S extends State> = ServedNode & { readonly node: StateNode<S> };

/**
 * A number takes up to nine bytes in a call, and as few as four in JSON. With this limit, a call
 * can hold every body of 1 MiB, which is the limit of HTTP.
 */
const MAX_COMMAND_BYTES = 2.5 * 1024 * 1024;

/** Starts a node of a service. Rejects with the errors of `start` and `serve`. */
export async function startService<S extends State>(
  definition: ServiceDefinition<S>,
  options: ServiceOptions<S>,
): Promise<RunningService<S>> {
  checkArgument(schema.anyObject, "definition", definition);
  checkArgument(schema.anyObject, "options", options);
  const { state, name, version, beforeAuthentication, describeRejection } = definition;
  const routes = await loadRoutes(definition.routes);
  const { onDefect = console.error } = options;
  const limits = { maxCommandBytes: MAX_COMMAND_BYTES, ...options.limits };
  const onCommandFailed = ({ path, error }: CommandFailure): void =>
    onDefect(new Error(`the command ${path} has thrown`, { cause: error }));
  const ofNode = { onCommandFailed, version, ...optionsOfNode(options), limits, state };
  // The configuration has already applied the variables, which `start` would read again.
  await checkOptions(ofNode);
  const node = await launch(ofNode);
  try {
    const served = await serve(node, {
      http: options.http,
      client: options.client,
      access: options.access,
      authorize: options.authorize,
      beforeAuthentication,
      metrics: options.metrics,
      onAudit: options.onAudit,
      onDefect: options.onDefect,
      name,
      version,
      routes,
      describeRejection,
    } satisfies Record<keyof ServeOptions, unknown>);
    return { ...served, node };
  } catch (error) {
    await node.close();
    throw error;
  }
}

/** Throws `QUORATE_OPTIONS_INVALID` if a function returns something other than a Hono app. */
async function loadRoutes(
  routes: ServiceDefinition<State>["routes"],
): Promise<ServeOptions["routes"]> {
  if (typeof routes !== "function") return routes;
  const app = await routes();
  check(schema.optional(schema.port("a Hono app", "fetch", "route")), {
    name: "the result of routes()",
    value: app,
    hint: 'return the app, not its module: async () => (await import("./routes.js")).routes',
  });
  return app;
}

/** Drops the options that are only for `serve`, because `start` rejects unknown options. */
function optionsOfNode<Options extends object>(options: Options): Options {
  const known = Object.entries(options).filter(([name]) => name in startOptions);
  // The caller uses only the options of `start`, and all of them are kept.
  return Object.fromEntries(known) as Options;
}
