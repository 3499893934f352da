// `POST /v1/client`, which carries the `@quorate/client` binary protocol over HTTP. See
// docs/reference/client-protocol.md for the specification.

import {
  clientPath,
  type ClientRequest,
  contentType,
  decodeHttpRequest,
  keyWindowHeader,
  type StreamRequest,
} from "@quorate/client/protocol";
import { type Clock, messageOf } from "@quorate/contracts";
import { encodeFailure } from "@quorate/state/protocol";
import { type Context, Hono } from "hono";
import type { Caller } from "../../access/access-control.ts";
import { defaultClientLimits } from "../../client-port/limits.ts";
import {
  checkRole,
  type HandleOptions,
  type RequestHandler,
  type SingleRequest,
} from "../../node/request-handler.ts";
import { permitted } from "../../client-port/permitted-requests.ts";
import { needsNewConnection } from "../../node/cut-off.ts";
import { clusterHeaderOf, expectedClusterOf } from "../../node/expected-cluster.ts";
import { hasClientLeft, scopeOf } from "../context.ts";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import type { RequestWrites } from "../request-writes.ts";
import { readBytes, rejectContentCoding } from "../requests/body.ts";
import { streamHeaders } from "../responses/success.ts";
import { requestError } from "../responses/problem.ts";
import { endingWithRequest, observedResponse } from "../streams/observed-bodies.ts";
import { type Sender, WatchStreams } from "../streams/watch-streams.ts";

type ClientParts = {
  readonly caller: Caller;
  readonly writes: RequestWrites;
  readonly handler: RequestHandler;
  readonly streams: WatchStreams;
};

const { maxRequestBytes } = defaultClientLimits;

export function clientRoutes(handler: RequestHandler, clock: Clock): Hono {
  const streams = new WatchStreams(handler, clock);
  return new Hono().post(
    clientPath,
    // Everything but a status request needs a higher role, which is checked once the body has been
    // decoded.
    requireRole("monitor"),
    operation({
      summary: "Send a request using the @quorate/client binary protocol",
      body: contentType,
      responses: { 200: contentType },
    }),
    (c) => {
      const { caller, writes } = scopeOf(c);
      return handleClientRequest(c, { caller, writes, handler, streams });
    },
  );
}

/**
 * Serves a binary protocol request. Rejects if it's malformed, too large, forbidden or over the
 * client's rate limit.
 */
export async function handleClientRequest(
  c: Context,
  { caller, writes, handler, streams }: ClientParts,
): Promise<Response> {
  const request = await readRequest(c);
  const sender = { caller, expectedClusterId: expectedClusterOf(c.req.raw) };
  const onFailure = (error: unknown): void => {
    if (needsNewConnection(error)) c.header("connection", "close");
  };
  switch (request.type) {
    case "open": {
      caller.require("read");
      const stream = endingWithRequest(c, streams.open(request, sender));
      const response = c.body(stream, 200, { ...headersOf(handler), ...streamHeaders });
      return observedResponse(response, { mustEnd: () => caller.refresh() !== undefined });
    }
    case "change": {
      caller.require("read");
      const isDone = streams.change(request, sender);
      return c.body(Uint8Array.of(Number(isDone)), 200, headersOf(handler));
    }
    case "watch":
    case "cancel":
      throw requestError(
        "QUORATE_REQUEST_INVALID",
        "Over HTTP, watches must be started and cancelled through a stream.",
      );
    case "cluster":
      throw requestError(
        "QUORATE_REQUEST_INVALID",
        "Over HTTP, the cluster ID must be sent in the Raft-Cluster-Id header.",
      );
    case "write":
    case "transfer": {
      const writer = { ...sender, onFailure, hasLeft: () => hasClientLeft(c) };
      // Failures are encoded in the response bytes rather than thrown, so even a failed write is
      // counted as possibly having taken effect.
      const bytes = await writes.track(() => handleSingle(handler, request, writer));
      return c.body(new Uint8Array(bytes), 200, headersOf(handler));
    }
    case "query":
    case "status": {
      const bytes = await handleSingle(handler, request, { ...sender, onFailure });
      return c.body(new Uint8Array(bytes), 200, headersOf(handler));
    }
  }
}

async function handleSingle(
  handler: RequestHandler,
  request: SingleRequest,
  { caller, expectedClusterId, hasLeft, onFailure }: Sender & HandleOptions,
): Promise<Uint8Array> {
  try {
    handler.checkCluster(request, expectedClusterId);
  } catch (error) {
    return encodeFailure(error);
  }
  const audit = checkRole(caller, request);
  const { permissions } = caller;
  const allowed = permissions === undefined ? request : permitted(permissions, request);
  return handler.handle(allowed, { caller, audit, hasLeft, onFailure });
}

async function readRequest(c: Context): Promise<ClientRequest | StreamRequest> {
  rejectContentCoding(c);
  // Requiring this content type means that cross-origin requests have to pass a CORS preflight.
  if (c.req.header("content-type") !== contentType) {
    throw requestError("QUORATE_REQUEST_INVALID", `The content type must be ${contentType}.`, {
      reason: "contentType",
    });
  }
  const body = await readBytes(c, maxRequestBytes);
  if (body === undefined) {
    throw requestError(
      "QUORATE_TOO_LARGE",
      `The request exceeds the limit of ${maxRequestBytes} bytes.`,
    );
  }
  try {
    return decodeHttpRequest(body);
  } catch (error) {
    throw requestError("QUORATE_REQUEST_INVALID", messageOf(error));
  }
}

function headersOf(handler: RequestHandler): Record<string, string> {
  return {
    "content-type": contentType,
    "cache-control": "no-store",
    [keyWindowHeader]: String(handler.keyWindowMs),
    ...clusterHeaderOf(handler),
  };
}
