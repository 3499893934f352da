// The requests that `connect` sends to `http://` and `https://` endpoints.

import {
  clientPath,
  contentType,
  decodeRequest,
  decodeStreamRequest,
  keyWindowHeader,
} from "@quorate/client/internal";
import type { ClientRequest, StreamRequest } from "@quorate/client/internal";
import { type Clock, messageOf } from "@quorate/contracts";
import { encodeFailure } from "@quorate/state/internal";
import { whileAccepted } from "../middleware/authentication.ts";
import { permitted } from "../../client-port/permitted-requests.ts";
import { clusterHeaderOf, expectedClusterOf } from "../../node/expected-cluster.ts";
import { streamHeaders } from "../responses/answers.ts";
import { readStream, refuseContentCoding } from "../requests/body.ts";
import { earlyProblem } from "../responses/early-problems.ts";
import type { Exchange } from "../state.ts";
import { checkedRoute, type Route } from "../operation.ts";
import { defaultClientLimits } from "../../client-port/limits.ts";
import { type NodeAnswers, requireRole } from "../../client-port/node-answers.ts";
import { WatchStreams } from "../streams/watch-streams.ts";

const { maxRequestBytes } = defaultClientLimits;

export function clientRoute(answers: NodeAnswers, clock: Clock): Route {
  const summary = "The binary protocol of @quorate/client";
  const operation = {
    summary,
    role: "read",
    body: contentType,
    responses: { 200: contentType },
  } as const;
  const streams = new WatchStreams(answers, clock);
  return checkedRoute(["POST", clientPath], operation, (exchange) =>
    answerClient(exchange, answers, streams),
  );
}

/** Rejects with `QUORATE_CONTENT_TYPE`, `QUORATE_FORBIDDEN` or `QUORATE_RATE_LIMITED`. */
export async function answerClient(
  { request, caller }: Pick<Exchange, "request" | "caller">,
  answers: NodeAnswers,
  streams: WatchStreams,
): Promise<Response> {
  const asked = await readRequest(request);
  if ("status" in asked) return asked;
  const expectedClusterId = expectedClusterOf(request);
  switch (asked.type) {
    case "open": {
      const stream = streams.open(asked, { caller, expectedClusterId });
      return whileAccepted(caller, respond(answers, stream, streamHeaders));
    }
    case "change": {
      const isDone = streams.change(asked, { caller, expectedClusterId });
      return respond(answers, Uint8Array.of(Number(isDone)));
    }
    case "watch":
    case "cancel":
      return earlyProblem("QUORATE_REQUEST_INVALID", "Over HTTP, watches belong to a stream.");
    case "cluster":
      return earlyProblem("QUORATE_REQUEST_INVALID", "Over HTTP, send the header Raft-Cluster-Id.");
    case "write":
    case "query":
    case "status":
    case "transfer":
      break;
  }
  try {
    answers.checkCluster(asked, expectedClusterId);
  } catch (error) {
    return respond(answers, new Uint8Array(encodeFailure(error)));
  }
  const audit = requireRole(caller, asked);
  const { permissions } = caller;
  const allowed = permissions === undefined ? asked : permitted(permissions, asked);
  const answer = await answers.answer(allowed, { audit, expectedClusterId });
  return respond(answers, new Uint8Array(answer));
}

/** Resolves with the request, or with the response that refuses it. */
async function readRequest(request: Request): Promise<ClientRequest | StreamRequest | Response> {
  refuseContentCoding(request.headers);
  // Pages of other origins can send this type only if the server allows it.
  if (request.headers.get("content-type") !== contentType) {
    return earlyProblem("QUORATE_CONTENT_TYPE", `Clients send ${contentType}.`);
  }
  try {
    const body = await readStream(request, maxRequestBytes);
    if (body === undefined) {
      return earlyProblem("QUORATE_TOO_LARGE", `The limit is ${maxRequestBytes} bytes.`);
    }
    const encoded = { kind: body[0] ?? -1, content: body.subarray(1) };
    return decodeStreamRequest(encoded) ?? decodeRequest(encoded);
  } catch (error) {
    return earlyProblem("QUORATE_REQUEST_INVALID", messageOf(error));
  }
}

function respond(
  answers: NodeAnswers,
  body: ConstructorParameters<typeof Response>[0],
  headers: Readonly<Record<string, string>> = {},
): Response {
  return new Response(body, {
    headers: {
      "content-type": contentType,
      "cache-control": "no-store",
      [keyWindowHeader]: String(answers.keyWindowMs),
      ...clusterHeaderOf(answers),
      ...headers,
    },
  });
}
