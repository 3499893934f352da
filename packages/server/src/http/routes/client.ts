// `POST /v1/client`, which carries the `@quorate/client` binary protocol over HTTP. See
// docs/reference/client-protocol.md for the specification.

import {
  clientPath,
  type ClientRequest,
  clusterIdHeader,
  contentType,
  decodeHttpRequest,
  keyWindowHeader,
  type StreamRequest,
} from "@quorate/client/protocol";
import { messageOf } from "@quorate/contracts";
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
import { clusterHeaderOf } from "../../node/expected-cluster.ts";
import { hasClientLeft, scopeOf } from "../context.ts";
import { builtIn } from "../middleware/roles.ts";
import type { RequestWrites } from "../request-writes.ts";
import { readBytes, rejectContentCoding } from "../requests/body.ts";
import { streamHeaders } from "../responses/success.ts";
import { badRequest, requestError } from "../responses/problem.ts";
import type { Service } from "../service.ts";
import { endingWithRequest, observedResponse } from "../streams/observed-bodies.ts";
import { type Sender, WatchStreams } from "../streams/watch-streams.ts";

type ClientParts = {
  readonly caller: Caller;
  readonly writes: RequestWrites;
  readonly handler: RequestHandler;
  readonly streams: WatchStreams;
};

const { maxRequestBytes } = defaultClientLimits;

export function clientRoutes({ clients: handler, clock }: Service): Hono {
  const streams = new WatchStreams(handler, clock);
  return new Hono().post(
    clientPath,
    // Everything but a status request needs a higher role, which is checked once the body has been
    // decoded.
    builtIn("monitor", "Send a request using the @quorate/client binary protocol", contentType, {
      body: contentType,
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
  const sender = { caller, expectedClusterId: c.req.header(clusterIdHeader) };
  const onFailure = (error: unknown): void => {
    if (needsNewConnection(error)) c.header("connection", "close");
  };
  const reply = (bytes: Uint8Array) => c.body(new Uint8Array(bytes), 200, headersOf(handler));
  switch (request.type) {
    case "open": {
      caller.require("read");
      const stream = endingWithRequest(c, streams.open(request, sender));
      const response = c.body(stream, 200, { ...headersOf(handler), ...streamHeaders });
      return observedResponse(response, { mustEnd: () => caller.refresh() !== undefined });
    }
    case "change":
      caller.require("read");
      return reply(Uint8Array.of(Number(streams.change(request, sender))));
    case "watch":
    case "cancel":
      throw badRequest("Over HTTP, watches must be started and cancelled through a stream.");
    case "cluster":
      throw badRequest("Over HTTP, the cluster ID must be sent in the Raft-Cluster-Id header.");
    case "write":
    case "transfer": {
      const writer = { ...sender, onFailure, hasLeft: () => hasClientLeft(c) };
      // Failures are encoded in the response bytes rather than thrown, so even a failed write is
      // counted as possibly having taken effect.
      return reply(await writes.track(() => handleSingle(handler, request, writer)));
    }
    case "query":
    case "status":
      return reply(await handleSingle(handler, request, { ...sender, onFailure }));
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
    throw badRequest(`The content type must be ${contentType}.`, { reason: "contentType" });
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
    throw badRequest(messageOf(error));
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
