// Calls `startNode` with the default adapters, then opens the admin port.

import { startNode, type StartNodeOptions, type StateNode } from "@quorate/node";
import { nodeOptions } from "@quorate/node/internal";
import { type Placement, placementOf } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import { IN_MEMORY, storageOf, transportOf } from "./adapters.ts";
import { adminOptionsOf, advertiseAdmin, serveAdmin } from "./admin.ts";
import { archiveAt } from "./archive.ts";
import { requireArchiveKey } from "./archive-key.ts";
import { setExitCodeOnFailure } from "./exit-code.ts";
import { defaultName, defaultVersion } from "./label.ts";
import { type OwnOptions, splitList, type StartOptions } from "./options.ts";
import { listenOf } from "./addresses.ts";

/**
 * Starts a node from options that have already been validated and merged with their defaults. Also
 * used by `openDatabase` and the service. See `HttpPort` for `liveness`.
 */
export async function launch<S extends State>(
  options: StartOptions<S>,
  liveness?: Int32Array,
): Promise<StateNode<S>> {
  const ofNode = Object.entries(options).filter(([name]) => name in nodeOptions);
  const admin = adminOptionsOf(options.admin);
  const placement = placementOf(options);
  const { archive } = options;
  const composed = {
    ...Object.fromEntries(ofNode),
    name: options.name ?? options.advertise?.name ?? defaultName(),
    version: options.version ?? options.advertise?.version ?? defaultVersion(),
    archive: typeof archive === "string" ? await archiveAt(archive) : archive,
    archiveKey: requireArchiveKey(options),
    ...(await networkOptionsOf(placement, options)),
    ...(admin && advertiseAdmin(admin, options)),
    storage: storageOf(options),
  };
  // The cast is needed because the options' type depends on `worker` in a way that the compiler
  // can't follow. `startNode` validates them at run time.
  const node = await startNode(composed as StartNodeOptions<S>);
  try {
    if (admin !== undefined) {
      await serveAdmin(node, { ...admin, liveness }, options.host?.startSignal);
    }
    if (options.data === IN_MEMORY) {
      // Don't wait if there's a custom clock. A virtual clock doesn't advance while the test is
      // awaiting `start`, so this would hang.
      if (options.clock === undefined) await node.ready();
    }
    setExitCodeOnFailure(node);
    return node;
  } catch (error) {
    await node.close({ timeoutMs: 0 });
    throw error;
  }
}

/**
 * Returns the network options for a placement. Options that don't apply are ignored rather than
 * rejected, so that the same code can run standalone on a laptop, over TCP or through a broker.
 */
async function networkOptionsOf(placement: Placement, options: OwnOptions): Promise<OwnOptions> {
  if (placement.type === "alone") {
    return { voters: undefined, listen: undefined, address: undefined, bootstrapUntil: undefined };
  }
  const transport = await transportOf(options);
  switch (placement.type) {
    case "members":
      return { transport, listen: listenOf(options) };
    case "peers":
      return { transport, listen: listenOf(options), peers: splitList(placement.peers) };
    case "broker":
      // Only a bridge is created from an address, which it needs for its other transport.
      return typeof transport === "function"
        ? { transport, listen: listenOf(options), peers: options.peers && splitList(options.peers) }
        : { transport, listen: undefined, peers: undefined };
  }
}
