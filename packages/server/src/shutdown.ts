// Shuts a service down in an order that lets clients and load balancers move to other nodes.

import { systemClock } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import type { ClientListener } from "./client-port/listener.ts";
import type { HttpListener } from "./http/listener/listener.ts";
import type { HttpService } from "./http/start-http-service.ts";

type ShutdownParts = {
  readonly service: HttpService;
  readonly httpListener: HttpListener | undefined;
  readonly clientListener: ClientListener | undefined;
  readonly delayMs: number | undefined;
};

type Shutdown = Record<"drain" | "stopServing" | "close", () => Promise<void>>;

/** How long `close` waits for in-flight requests to finish. */
const GRACE_MS = 3000;

/** Builds the idempotent shutdown methods of `RunningService`. */
export function shutdownOf<S extends State>(node: StateNode<S>, parts: ShutdownParts): Shutdown {
  const { service, httpListener, clientListener, delayMs = 0 } = parts;
  let stopping: Promise<void> | undefined;
  let closing: Promise<void> | undefined;

  const closePorts = async (): Promise<void> => {
    // Announcing the shutdown turns off HTTP keep-alive, so we skip the announcement if we own the
    // HTTP listener and can close the port ourselves. Without keep-alive, clients would open a new
    // connection for every request, and some of those would be reset when the port closes.
    if (httpListener === undefined) service.announceShutdown();
    await service.drain();
    await Promise.all([httpListener?.close(GRACE_MS), clientListener?.close(GRACE_MS)]);
    service.close();
  };
  const stopServing = (): Promise<void> => (stopping ??= closePorts());

  // The node is stopped last because in-flight requests still need it.
  const closeAll = async (): Promise<void> => {
    // Register `stopServing` as a close hook, so that the time it takes counts towards the node's
    // shutdown deadline. A node that has failed doesn't run its hooks, so the `finally` block below
    // calls `stopServing` as well.
    node.beforeClose(stopServing);
    try {
      if (delayMs > 0) {
        service.announceShutdown();
        await sleep(systemClock, delayMs, node.signal);
      }
      await node.close();
    } finally {
      await stopServing();
    }
  };

  const drain = (): Promise<void> => {
    service.announceShutdown();
    return service.drain();
  };
  return { drain, stopServing, close: () => (closing ??= closeAll()) };
}
