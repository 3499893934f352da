// Applies roles, limits and the audit to HTTP requests, and answers requests without valid credentials.

import { codeOf } from "@quorate/contracts";
import { checkCluster, expectedClusterOf } from "../../node/expected-cluster.ts";
import { failureParts } from "../responses/answers.ts";
import { deferredResponse, responseOf, unreadPartsOf } from "../listener/lazy-response.ts";
import { earlyProblem } from "../responses/early-problems.ts";
import { type Arrival, Exchange, type RouteContext } from "../state.ts";
import { healthCheckAt } from "../routes/probes.ts";
import { pathOf } from "../responses/problem.ts";
import type { Answer } from "../operation.ts";
import type { Caller, ClientRefusal } from "../../access/access-control.ts";
import { type Action, adminActions } from "../../access/authorization.ts";

/** A route with the function that answers it. */
export type ServedRoute = RouteContext & { readonly method: string; readonly answer: Answer };

const auditedBytes = 1024;

/** Returns the token in the header `Authorization`. */
export function tokenOf({ headers }: Request): string | undefined {
  return /^Bearer +(.*)$/i.exec(headers.get("authorization") ?? "")?.[1];
}

/** Answers a request without valid credentials. Except for the health checks, the answer is 401 without facts about the cluster. */
export async function answerUnidentified(
  request: Request,
  { code, detail }: ClientRefusal,
  respond: (request: Request) => Response | Promise<Response>,
): Promise<Response> {
  const [path = ""] =
    request.method === "GET" || request.method === "HEAD" ? pathOf(request.url).split("?", 1) : [];
  const check = healthCheckAt(path);
  if (check !== undefined) {
    const response = await respond(request);
    if (check === "livez" && response.ok) return response;
    return new Response(null, {
      status: response.status,
      headers: { "cache-control": "no-store" },
    });
  }
  // For a browser, the body of the 401 is the cluster page: the same bytes on every node, which ask for a token.
  const page =
    path === "/" && request.headers.get("accept")?.includes("text/html") === true
      ? await respond(request)
      : undefined;
  const { body, headers } =
    page?.ok === true ? page : earlyProblem(code, `The request is rejected: ${detail}.`);
  return new Response(body, {
    status: 401,
    headers: [...headers, ["www-authenticate", 'Bearer realm="quorate"']],
  });
}

/** Answers the request of an identified client. */
export function answerCaller(route: ServedRoute, arrival: Arrival): Promise<Response> {
  const { caller } = arrival;
  const isAudited = route.role === "admin" && caller.control.onAudit !== undefined;
  return isAudited || caller.hasByteLimit
    ? answerObserved(route, arrival, isAudited)
    : answer(route, arrival);
}

async function answer(route: ServedRoute, arrival: Arrival): Promise<Response> {
  const exchange = new Exchange(route, arrival);
  const { caller } = arrival;
  try {
    caller.require(route.role);
    if (route.role === "admin" && caller.permissions !== undefined) {
      await caller.permissions.require(adminActions(`${route.method} ${route.path}`));
      checkCluster(route.service.node.raft, expectedClusterOf(arrival.request));
    }
    const response = await route.answer(exchange);
    // It has a JSON body, and the checks below would construct it.
    if (unreadPartsOf(response) !== undefined) return response;
    // Not `instanceof`: the host may have replaced the global class.
    if (typeof response?.json !== "function")
      throw new Error(`the route ${route.method} ${route.path} has returned no Response`);
    const isWatch =
      (!caller.control.isOpen || caller.permissions !== undefined) &&
      response.headers.get("content-type")?.startsWith("text/event-stream") === true;
    if (!isWatch || arrival.request.method === "HEAD") return response;
    return asWatch(caller, response, exchange.followed);
  } catch (error) {
    const parts = failureParts(route.service, arrival.request, error, exchange.headers);
    return arrival.isFromListener === true ? deferredResponse(parts) : responseOf(parts);
  }
}

/** Counts the bytes of both bodies, and records an administrative request. */
async function answerObserved(
  route: ServedRoute,
  { caller, request }: Arrival,
  isAudited: boolean,
): Promise<Response> {
  let input = "";
  const onBytes = (bytes: Uint8Array): void => {
    caller.countBytes(bytes.length);
    if (isAudited && input.length < auditedBytes)
      input += Buffer.from(bytes.subarray(0, auditedBytes)).toString();
  };
  const response = await answer(route, { caller, request: observedRequest(request, onBytes) });
  if (isAudited)
    caller.audit({
      action: `${request.method} ${pathOf(request.url)}`,
      input,
      result: await resultOf(response),
    });
  if (!caller.hasByteLimit) return response;
  return observedResponse(response, { onBytes: ({ length }) => caller.countBytes(length) });
}

/** Ends a stream when its client has lost its access. */
export function whileAccepted(caller: Caller, response: Response): Response {
  return observedResponse(response, { mustEnd: () => caller.refresh() !== undefined });
}

/**
 * Counts a stream as a watch of the client. Ends it when the client has lost its access, or the
 * permission for these actions. Throws `QUORATE_RATE_LIMITED`.
 */
function asWatch(caller: Caller, response: Response, actions: readonly Action[]): Response {
  try {
    const release = caller.countWatch();
    let isAllowed = true;
    const permissions = actions.length > 0 ? caller.permissions : undefined;
    const stopChecks = permissions?.keepChecking(actions, () => (isAllowed = false));
    const onEnd = (): void => {
      release();
      stopChecks?.();
    };
    const mustEnd = (): boolean => !isAllowed || caller.refresh() !== undefined;
    return observedResponse(response, { onEnd, mustEnd });
  } catch (error) {
    void response.body?.cancel();
    throw error;
  }
}

async function resultOf(response: Response): Promise<string> {
  if (response.ok) return "ok";
  const problem = response.clone().json();
  return (await problem.then(codeOf, () => undefined)) ?? `status ${response.status}`;
}

type Observer = {
  readonly onBytes?: (bytes: Uint8Array) => void;
  /** Checked before each part is passed on. */
  readonly mustEnd?: () => boolean;
  readonly onEnd?: () => void;
};

function observedRequest(request: Request, onBytes: (bytes: Uint8Array) => void): Request {
  const { url, method, headers, signal } = request;
  if (method === "GET" || method === "HEAD") return request;
  return new Request(url, {
    method,
    headers,
    signal,
    body: observed(request, { onBytes }),
    duplex: "half",
  });
}

function observedResponse(response: Response, observer: Observer): Response {
  const { body, status, headers } = response;
  if (body === null) observer.onEnd?.();
  return body === null ? response : new Response(observed(response, observer), { status, headers });
}

/** Returns the same body. It is read only on demand, so that slow clients need no additional memory. */
function observed(
  message: Request | Response,
  { onBytes, mustEnd, onEnd }: Observer,
): ReadableStream<Uint8Array> {
  let reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
  const cancel = async (): Promise<void> => {
    onEnd?.();
    await (reader ?? message.body)?.cancel();
  };
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    reader ??= message.body?.getReader();
    const part = await reader?.read().catch(cancel); // which rejects with the same error
    if (part?.value === undefined || mustEnd?.() === true) {
      await cancel();
      return controller.close();
    }
    onBytes?.(part.value);
    controller.enqueue(part.value);
  };
  return new ReadableStream({ pull, cancel }, { highWaterMark: 0 });
}
