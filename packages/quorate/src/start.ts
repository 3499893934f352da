// `start`: checks the options, adds their defaults from the environment, and launches the node.

import { copyOptions, rethrowAtCaller } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import type { StartOptions } from "./options.ts";

/**
 * Starts a node, by default with files in `./data`, TCP and msgpack. The variables `QUORATE_*` are
 * the defaults of its options. Without peers it runs alone, and can later grow into a cluster.
 *
 * Resolves when the node runs, and waits for no other node: see `ready()`. Waits up to 30 s for a
 * directory or a port that the previous process still has. Rejects with `QUORATE_OPTIONS_INVALID`
 * for an unknown, wrong or contradictory option, and with the errors of its storage and its ports.
 *
 * @example
 * const node = await start({ state: { counters } });
 * await node.ready();
 * const hits = await node.call.counters.add({ name: "hits", by: 1 });
 * await node.close();
 */
export async function start<S extends State>(options: StartOptions<S>): Promise<StateNode<S>> {
  // A program that starts several nodes may change the variables right after this call.
  const environment = { ...process.env };
  // A program that only defines a state or connects to a cluster does not load Raft.
  const { checkOptions, launch, startOptions, withEnvironment } = await import("./internal.ts");
  const copy = copyOptions("start", options, startOptions);
  const starting = withEnvironment(copy, environment, async (complete) => {
    await checkOptions(complete);
    return launch(complete);
  });
  return await starting.catch(rethrowAtCaller);
}
