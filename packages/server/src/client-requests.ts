// The requests that `connect` sends to `http://` and `https://` endpoints.

import {
  clientPath,
  contentType,
  decodeRequest,
  keyWindowHeader,
  maxSilenceMs,
  streamPiece,
} from "@quorate/client/protocol";
import type { ClientRequest } from "@quorate/client/protocol";
import type { Clock } from "@quorate/contracts";
import { messageOf } from "@quorate/contracts/adapter-kit";
import { encodeFailure } from "@quorate/state";
import { asWatch } from "./access/http-access.ts";
import { clusterHeaderOf, expectedClusterOf } from "./expected-cluster.ts";
import { readStream, refuseContentCoding } from "./http/body.ts";
import { earlyProblem } from "./http/early-problems.ts";
import { liveStream } from "./http/event-streams.ts";
import type { Exchange } from "./http/exchange.ts";
import { checkedRoute, type Route } from "./http/routes.ts";
import { defaultClientLimits } from "./limits.ts";
import { authorize, type NodeAnswers } from "./node-answers.ts";

const { maxRequestBytes } = defaultClientLimits;
const emptyPieces = { bytes: streamPiece(new Uint8Array(0)), everyMs: maxSilenceMs / 3 };

export function clientRoute(answers: NodeAnswers, clock: Clock): Route {
  const summary = "The binary protocol of @quorate/client";
  const operation = {
    summary,
    role: "read",
    body: contentType,
    responses: { 200: contentType },
  } as const;
  return checkedRoute(["POST", clientPath], operation, (exchange) =>
    answerClient(exchange, answers, clock),
  );
}

/** Rejects with `QUORATE_CONTENT_TYPE`, `QUORATE_FORBIDDEN` or `QUORATE_RATE_LIMITED`. */
export async function answerClient(
  { request, caller }: Pick<Exchange, "request" | "caller">,
  answers: NodeAnswers,
  clock: Clock,
): Promise<Response> {
  refuseContentCoding(request.headers);
  // Pages of other origins can send this type only if the server allows it.
  if (request.headers.get("content-type") !== contentType)
    return earlyProblem("QUORATE_CONTENT_TYPE", `Clients send ${contentType}.`);
  let asked: ClientRequest;
  try {
    const body = await readStream(request, maxRequestBytes);
    if (body === undefined)
      return earlyProblem("QUORATE_TOO_LARGE", `The limit is ${maxRequestBytes} bytes.`);
    asked = decodeRequest({ kind: body[0] ?? -1, content: body.subarray(1) });
  } catch (error) {
    return earlyProblem("QUORATE_REQUEST_INVALID", messageOf(error));
  }
  if (asked.type === "cancel")
    return earlyProblem("QUORATE_REQUEST_INVALID", "A watch over HTTP ends with its response.");
  if (asked.type === "cluster") {
    return earlyProblem("QUORATE_REQUEST_INVALID", "Over HTTP, send the header Raft-Cluster-Id.");
  }
  try {
    answers.checkCluster(asked, expectedClusterOf(request));
  } catch (error) {
    const failure = encodeFailure(error);
    return respond(
      answers,
      asked.type === "watch" ? streamPiece(failure) : new Uint8Array(failure),
    );
  }
  const audit = authorize(caller, asked);
  if (asked.type !== "watch") {
    const answer = await answers.answer(asked, audit);
    return respond(answers, new Uint8Array(answer));
  }
  const stream = liveStream(clock, emptyPieces, ({ isReady, send, close }) => {
    const onEnd = (failure: Uint8Array): void => {
      send(streamPiece(failure));
      close();
    };
    return answers.watch(asked, { isReady, onAnswer: (bytes) => send(streamPiece(bytes)), onEnd });
  });
  return asWatch(caller, respond(answers, stream));
}

function respond(answers: NodeAnswers, body: ConstructorParameters<typeof Response>[0]): Response {
  return new Response(body, {
    headers: {
      "content-type": contentType,
      "cache-control": "no-store",
      [keyWindowHeader]: String(answers.keyWindowMs),
      ...clusterHeaderOf(answers),
    },
  });
}
