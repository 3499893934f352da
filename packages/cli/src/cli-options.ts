// The options of `runCli`: everything that differs from one service to another.

import type { Transport } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import type { State } from "@quorate/state";
import { checkState } from "@quorate/state/internal";
import type { Adapters } from "./adapters.ts";
import type { CommandContext } from "./program/command-context.ts";
import type { ServiceDefinition } from "./service/start-service.ts";

/** Options of `runCli`. */
export type CliOptions<S extends State> = Omit<ServiceDefinition<S>, "state"> & {
  /** The state that `start` runs. Without it, the program only operates other programs' nodes. */
  readonly state?: S;
  /** The name of the program in its help: lowercase letters, digits and hyphens. */
  readonly name: string;
  /** The first line of the help. Default: none. */
  readonly description?: string;
  /** The adapters that a configuration can select. Default: `file`, `tcp` and `msgpack`. */
  readonly adapters?: Adapters;
  /** Adds the commands of the application. It may be `async`. Default: none. */
  readonly commands?: (context: CommandContext<S>) => unknown;
  /** Returns the transport that a node uses in place of the configured transport. For tests. */
  readonly wrapTransport?: (transport: Transport) => Transport;
  /**
   * The result of `inheritedDescriptors()`. The command `lock` passes these file descriptors to its
   * program. Default: the program gets only the standard streams.
   */
  readonly descriptors?: readonly number[];
};

const { anyObject, callback, count, exactObject, is, listOf, optional, port, text } = schema;

const honoApp = port("a Hono app", "fetch", "route");

const adapters = exactObject<Adapters>({
  storages: schema.recordOf(callback),
  transports: schema.recordOf(
    exactObject({
      create: callback,
      usesBroker: optional(schema.flag),
      usesSecret: optional(schema.flag),
    }),
  ),
  codecs: schema.recordOf(callback),
});

const cliOptions = exactObject<CliOptions<State>>({
  name: is(
    "a name of lowercase letters, digits and hyphens that begins with a letter",
    (name) => typeof name === "string" && /^[a-z][a-z\d-]*$/.test(name),
  ),
  version: text,
  description: optional(text),
  state: optional(anyObject),
  routes: optional((value, path) =>
    typeof value === "function" ? undefined : honoApp(value, path),
  ),
  beforeAuthentication: optional(listOf(callback)),
  describeRejection: optional(callback),
  adapters: optional(adapters),
  commands: optional(callback),
  wrapTransport: optional(callback),
  descriptors: optional(listOf(count)),
});

/** Throws `QUORATE_OPTIONS_INVALID` or `QUORATE_STATE_INVALID`. */
export function checkCliOptions<S extends State>(options: CliOptions<S>): void {
  check(cliOptions, { name: "", value: options, hint: "correct this option of runCli" });
  if (options.state !== undefined) checkState(options.state);
}
