// Requests of clients over HTTP: a function from `Request` to `Response` that any HTTP server can mount.

import {
  clientPath,
  type ClientRequest,
  contentType,
  decodeRequest,
  maxSilenceMs,
  streamPiece,
} from "@quorate/client/protocol";
import { type Clock, systemClock } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/adapter-kit";
import { anonymousCaller, type Caller } from "./access/access-control.ts";
import { asWatch } from "./access/http-access.ts";
import { earlyProblem } from "./http/early-problems.ts";
import { defaultClientLimits } from "./limits.ts";
import { type AddressOf, authorize, NodeAnswers, type ServedNode } from "./node-answers.ts";
import { type Watch, Watches, type WatchRequest } from "./watches.ts";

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

const KEEP_ALIVE_MS = maxSilenceMs / 3;
const nothing = new Uint8Array(0);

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
  check(requestsOptions, { name: "", value: options, hint: "correct this option of clientRequests" });
  const [answer, caller] = [callerRequests(node, options), anonymousCaller()];
  return (request) => answer(request, caller);
}

/** Returns the same handler for identified clients. It rejects with `QUORATE_FORBIDDEN` or `QUORATE_RATE_LIMITED`. */
export function callerRequests(
  node: ServedNode,
  options: ClientRequestsOptions,
): (request: Request, caller: Caller) => Promise<Response> {
  const { addressOf = () => undefined, maxRequestBytes = defaultClientLimits.maxRequestBytes } = options;
  const { clock = systemClock } = options;
  const answers = new NodeAnswers(node, addressOf);
  const watches = new Watches({ node, answers, clock });
  return async (request, caller) => {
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
    if (asked.type === "watch") return asWatch(caller, respond(streamOf(watches, asked, clock)));
    return respond(new Uint8Array(await answers.answer(asked, audit)));
  };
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

/** The answers of a watch. A client that reads slowly misses some, but never the latest one. */
function streamOf(watches: Watches, request: WatchRequest, clock: Clock): ReadableStream<Uint8Array<ArrayBuffer>> {
  let watch: Watch | undefined;
  let cancelTimer = (): void => {};
  return new ReadableStream({
    start(controller) {
      const keepAlive = (): void => {
        controller.enqueue(streamPiece(nothing));
        cancelTimer = clock.schedule(clock.now() + KEEP_ALIVE_MS, keepAlive);
      };
      keepAlive();
      watch = watches.begin(request, {
        isReady: () => (controller.desiredSize ?? 0) > 0,
        onAnswer: (answer) => controller.enqueue(streamPiece(answer)),
        onEnd(failure) {
          cancelTimer();
          controller.enqueue(streamPiece(failure));
          controller.close();
        },
      });
    },
    pull: () => watch?.resume(),
    cancel() {
      cancelTimer();
      watch?.end();
    },
  });
}

function respond(body: ConstructorParameters<typeof Response>[0]): Response {
  return new Response(body, { headers: { "content-type": contentType, "cache-control": "no-store" } });
}
