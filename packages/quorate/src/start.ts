// Implements `start`, which fills in defaults from the environment, validates the options and
// launches the node.

import { checkRuntime } from "@quorate/contracts/adapter-kit";
import { copyOptions, rethrowAtCaller } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import type { StartOptions } from "./options.ts";

/**
 * Starts a node. By default, it stores its data in `./data` and talks to its peers using msgpack
 * over TCP. Options that you omit are read from the `QUORATE_*` environment variables. A node
 * without peers runs standalone, and can be expanded into a cluster later.
 *
 * Resolves as soon as this node is running, without waiting for the others; use `ready()` for that.
 * If a previous process still holds the data directory or a port, waits up to 30 s for it to be
 * released. Rejects with `QUORATE_OPTIONS_INVALID` if an option is unknown, invalid or conflicts
 * with another, or with the underlying error if the storage or a port can't be opened.
 *
 * @category Start here
 * @example
 * const node = await start({ state: { counters } });
 * await node.ready();
 * const hits = await node.call.counters.add({ name: "hits", by: 1 });
 * await node.close();
 */
export async function start<S extends State>(options: StartOptions<S>): Promise<StateNode<S>> {
  checkRuntime();
  // Copy the environment before the first `await`, because an application that starts several nodes
  // may change it right after this call.
  const environment = { ...process.env };
  // Import lazily so that applications that only define a state or connect as a client don't have
  // to load Raft.
  const { checkOptions, launch, startOptions, withEnvironment } = await import("./internal.ts");
  const copy = copyOptions("start", options, startOptions);
  const starting = withEnvironment(copy, environment, async (complete) => {
    await checkOptions(complete);
    return launch(complete);
  });
  return await starting.catch(rethrowAtCaller);
}
