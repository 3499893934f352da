// Tracks what the application is doing when it runs a statement, which helps the node to tell a
// migration from ordinary work (see node-thread/backfill.ts).

import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import type { CallOrigin } from "./protocol.ts";

const REQUEST_CHANNELS = ["http.server.request.start", "http2.server.stream.start"];

const request = new AsyncLocalStorage<CallOrigin>();
/** The nodes on which this thread has a migration turn, or could still take one. */
const nodesWithTurn = new Set<object>();
let isTracking = false;
let lastId = 0;
let background: CallOrigin = { id: lastId, isRequest: false };

// An application may open its first database while it handles a request.
setTracking(true);
// An application usually starts listening once it has finished migrating.
subscribe("tracing:net.server.listen:asyncStart", () => {
  background = { id: ++lastId, isRequest: false };
});

export function currentOrigin(): CallOrigin {
  return request.getStore() ?? background;
}

/** Tracking slows every request down, so it's turned off while no node needs it. */
export function setMayMigrate(node: object, mayMigrate: boolean): void {
  if (mayMigrate) nodesWithTurn.add(node);
  else nodesWithTurn.delete(node);
  setTracking(nodesWithTurn.size > 0);
}

function setTracking(isNeeded: boolean): void {
  if (isNeeded === isTracking) return;
  isTracking = isNeeded;
  for (const channel of REQUEST_CHANNELS) (isNeeded ? subscribe : unsubscribe)(channel, onRequest);
  if (!isNeeded) request.disable();
}

function onRequest(message: unknown): void {
  const origin = { id: ++lastId, isRequest: true };
  request.enterWith(origin);
  // The body's events don't inherit the handler's context. Node.js documents the message's shape.
  const { request: incoming, stream = incoming } = message as Record<string, EventEmitter>;
  stream?.once("end", () => isTracking && request.enterWith(origin));
}
