// Requests of clients over HTTP: a function from `Request` to `Response` that any HTTP server can mount.

import { clientPath, contentType, decodeRequest, maxSilenceMs, streamPiece } from "@quorate/client/protocol";
import type { ClientRequest } from "@quorate/client/protocol";
import { type Clock, systemClock } from "@quorate/contracts";
import { check, checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { AddressBook } from "@quorate/node";
import { anonymousCaller, type Caller } from "./access/access-control.ts";
import { asWatch } from "./access/http-access.ts";
import { earlyProblem } from "./http/early-problems.ts";
import { liveStream } from "./http/event-streams.ts";
import { checkedRoute, type Route } from "./http/routes.ts";
import { defaultClientLimits } from "./limits.ts";
import { type AddressOf, authorize, NodeAnswers, type ServedNode } from "./node-answers.ts";
import { Watches } from "./watches.ts";

/** Options of `clientRequests`. */
export type ClientRequestsOptions = {
  /** Returns the HTTP server of a member as HOST:PORT. Clients are sent there to find the leader. */
  readonly addressOf?: AddressOf;
  /** The largest request in bytes. Default 1 MiB + 64 KiB, the largest command of a node. */
  readonly maxRequestBytes?: number;
  /** Default: the system's monotonic clock. */
  readonly clock?: Clock;
};

const { callback, object, optional, port, wholeNumber } = shape;
const requestsOptions = object<ClientRequestsOptions>({
  addressOf: optional(callback),
  maxRequestBytes: optional(wholeNumber({ from: 1 })),
  clock: optional(port("a clock", "now", "schedule", "defer")),
});

const emptyPieces = { bytes: streamPiece(new Uint8Array(0)), everyMs: maxSilenceMs / 3 };

/**
 * Returns a handler for the requests that `connect` sends to `http://` and `https://` endpoints. They are posted to `/v1/client`; the
 * handler responds with 404 to all others. It identifies no clients: for tokens, mount `handle` of `serve`.
 * Throws `QUORATE_OPTIONS_INVALID`.
 *
 * @example
 * const handle = clientRequests(node);
 * app.all("/v1/client", (context) => handle(context.req.raw)); // for example in Hono
 */
export function clientRequests(
  node: ServedNode,
  options: ClientRequestsOptions = {},
): (request: Request) => Promise<Response> {
  checkArgument(port("a node", "propose"), "node", node);
  check(requestsOptions, { name: "", value: options, hint: "correct this option of clientRequests" });
  const [{ answer }, caller] = [callerRequests(node, options), anonymousCaller()];
  return (request) => answer(request, caller);
}

/** Returns the same handler as a route, and its watches. Clients find the leader by the address of its HTTP interface. */
export function clientRoute(node: ServedNode & { readonly addresses: AddressBook }): {
  route: Route;
  watches: Watches;
} {
  const { answer, watches } = callerRequests(node, {
    addressOf: (member) => URL.parse(node.addresses.of(member)?.http ?? "")?.host,
  });
  const summary = "The binary protocol of @quorate/client";
  const operation = { summary, role: "read", body: contentType, responses: { 200: contentType } } as const;
  const route = checkedRoute(["POST", clientPath], operation, ({ request, caller }) => answer(request, caller));
  return { route, watches };
}

/** `answer` rejects with `QUORATE_FORBIDDEN` or `QUORATE_RATE_LIMITED`. */
function callerRequests(node: ServedNode, options: ClientRequestsOptions) {
  const { addressOf = () => undefined, maxRequestBytes = defaultClientLimits.maxRequestBytes } = options;
  const { clock = systemClock } = options;
  const answers = new NodeAnswers(node, addressOf);
  const watches = new Watches({ node, answers, clock });
  const answer = async (request: Request, caller: Caller): Promise<Response> => {
    if (new URL(request.url).pathname !== clientPath)
      return earlyProblem("QUORATE_ROUTE_NOT_FOUND", `Clients post to ${clientPath}.`);
    if (request.method !== "POST") return earlyProblem("QUORATE_METHOD_NOT_ALLOWED", "Clients use POST.");
    // Pages of other origins can send this type only if the server allows it.
    if (request.headers.get("content-type") !== contentType)
      return earlyProblem("QUORATE_CONTENT_TYPE", `Clients send ${contentType}.`);
    let asked: ClientRequest;
    try {
      const body = await bytesOf(request, maxRequestBytes);
      if (body === undefined) return earlyProblem("QUORATE_TOO_LARGE", `The limit is ${maxRequestBytes} bytes.`);
      asked = decodeRequest({ kind: body[0] ?? -1, content: body.subarray(1) });
    } catch (error) {
      return earlyProblem("QUORATE_REQUEST_INVALID", error instanceof Error ? error.message : String(error));
    }
    if (asked.type === "cancel")
      return earlyProblem("QUORATE_REQUEST_INVALID", "A watch over HTTP ends with its response.");
    const audit = authorize(caller, asked);
    if (asked.type !== "watch") return respond(new Uint8Array(await answers.answer(asked, audit)));
    const watched = asked;
    const stream = liveStream(clock, emptyPieces, ({ isReady, send, close }) => {
      const onEnd = (failure: Uint8Array): void => {
        send(streamPiece(failure));
        close();
      };
      return watches.begin(watched, { isReady, onAnswer: (bytes) => send(streamPiece(bytes)), onEnd });
    });
    return asWatch(caller, respond(stream));
  };
  return { answer, watches };
}

/** Returns the body, or undefined if it is too large. */
async function bytesOf({ body }: Request, maxBytes: number): Promise<Uint8Array | undefined> {
  const parts: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const part of body ?? []) {
    parts.push(part);
    sizeBytes += part.length;
    if (sizeBytes > maxBytes) return undefined;
  }
  return Buffer.concat(parts);
}

function respond(body: ConstructorParameters<typeof Response>[0]): Response {
  return new Response(body, { headers: { "content-type": contentType, "cache-control": "no-store" } });
}
