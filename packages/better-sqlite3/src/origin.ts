// Tracks what the application is doing when it runs a statement, which helps the node to tell a
// migration from ordinary work (see node-thread/backfill.ts).

import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import type { CallOrigin } from "./protocol.ts";

const request = new AsyncLocalStorage<CallOrigin>();
let lastId = 0;
let background: CallOrigin = { id: lastId, isRequest: false };

for (const channel of ["http.server.request.start", "http2.server.stream.start"]) {
  subscribe(channel, (message) => {
    const origin = { id: ++lastId, isRequest: true };
    request.enterWith(origin);
    // The body's events don't inherit the handler's context. Node.js documents the message's shape.
    const { request: incoming, stream = incoming } = message as Record<string, EventEmitter>;
    stream?.once("end", () => request.enterWith(origin));
  });
}
// An application usually starts listening once it has finished migrating.
subscribe("tracing:net.server.listen:asyncStart", () => {
  background = { id: ++lastId, isRequest: false };
});

export function currentOrigin(): CallOrigin {
  return request.getStore() ?? background;
}
