// Errors as HTTP answers: problem details (RFC 9457) with the members that every Quorate error has.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { clusterHeaderOf } from "../../node/expected-cluster.ts";
import { responseOf, type ResponseParts } from "../listener/lazy-response.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";
import type { Service } from "../service.ts";

/** Extra parts of an error answer. */
export type ProblemOptions = {
  /** Instead of the catalogue's status. */
  readonly status?: number;
  /** Instead of the error's own. */
  readonly hint?: string;
  readonly headers?: Readonly<Record<string, string>>;
};

export const problemHeaders = {
  "content-type": "application/problem+json",
  "cache-control": "no-store",
} as const;

/** The answer for `error`, whatever it is. A defect of the service is reported to it and answered with 500. */
export function problemResponse(...failure: Parameters<typeof problemParts>): Response {
  return responseOf(problemParts(...failure));
}

/** Returns the parts of `problemResponse`. */
export function problemParts(
  service: Service,
  url: string,
  error: unknown,
  options: ProblemOptions = {},
): ResponseParts {
  const known = asQuorateError(error);
  if (known === undefined) service.onDefect(error);
  const facts = known ?? defect();
  const entry = describeProblem(facts.code);
  // 503 invites to repeat blindly; an unknown outcome does not, whatever caused it.
  const refused = facts.outcome === "unknown" && entry.status === 503 ? 504 : entry.status;
  const status = options.status ?? refused;
  const { leaderId, term } = service.node.raft.currentStatus();
  const body = JSON.stringify({
    ...facts.details,
    type: problemType(facts.code),
    title: entry.title,
    status,
    detail: publicMessageOf(facts),
    instance: pathOf(url),
    code: facts.code,
    hint: options.hint ?? (facts.hint === "" ? entry.hint : facts.hint),
    retryable: facts.retryable,
    outcome: facts.outcome,
    leader: leaderOf(service, leaderId),
    term,
    node: service.node.id,
  });
  const retry = (status === 503 || status === 429) && { "retry-after": "1" };
  // RFC 9110 12.5.3: by this header, a client distinguishes a refused coding from a refused type.
  const isCodingRefused = status === 415 && "contentEncoding" in facts.details;
  const codings = isCodingRefused && { "accept-encoding": "identity" };
  const cluster = clusterHeaderOf(service.node.raft);
  return {
    status,
    text: body,
    headers: { ...problemHeaders, ...cluster, ...retry, ...codings, ...options.headers },
  };
}

/** Returns the members of a problem that describe one refused command of a batch. */
export function refusalMembers(error: QuorateError): object {
  checkArgument(shape.object({ code: shape.string, details: shape.anyObject }), "error", error);
  const { code, details } = error;
  const { status } = describeProblem(code);
  return { ...details, status, code, detail: publicMessageOf(error) };
}

/** The text of an exception may contain data that the caller must not see. The node logs it. */
function publicMessageOf({ code, message, details }: QuorateError): string {
  switch (code) {
    case "QUORATE_COMMAND_FAILED":
      return `The command ${String(details["path"])} threw an error. The leader's log has it.`;
    case "QUORATE_RESTORE_FAILED":
      return "onRestore threw an error, so writes are refused. The leader's log has it.";
    default:
      return message;
  }
}

/** An error of the HTTP layer. `details` become members of the problem. */
export function requestError(
  code: string,
  message: string,
  details: QuorateError["details"] = {},
): QuorateError {
  return new QuorateError({ code, message, hint: describeProblem(code).hint, details });
}

/** Returns a member of the `details` of a QuorateError; undefined if it is absent. */
export function detailOf(error: unknown, name: string): unknown {
  return asQuorateError(error)?.details[name];
}

/** The leader as `{ id, http }`, or null while none is known. */
export function leaderOf(
  service: Service,
  leaderId: string | undefined,
): { id: string; http: string } | null {
  const http = leaderId === undefined ? undefined : service.node.addresses.of(leaderId)?.http;
  return leaderId === undefined || http === undefined ? null : { id: leaderId, http };
}

/** Path and query exactly as they arrived. */
export function pathOf(url: string): string {
  return url.slice(url.indexOf("/", url.indexOf("://") + 3));
}

/** Recognised by its shape: another copy of the contracts package may have made it. */
function asQuorateError(error: unknown): QuorateError | undefined {
  if (error instanceof QuorateError) return error;
  const isCopy =
    error instanceof Error &&
    error.name === "QuorateError" &&
    "code" in error &&
    "outcome" in error;
  return isCopy ? (error as QuorateError) : undefined; // same name and members
}

function defect(): QuorateError {
  const message = "The node could not process the request because of a defect.";
  return new QuorateError({ code: "QUORATE_INTERNAL", message, hint: "", outcome: "unknown" });
}
