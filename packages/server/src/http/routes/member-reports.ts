// `GET /v1/status/members/:id` and its `/diagnostics` return what one member reports about itself,
// no matter which node receives the request. The CLI relies on them when it can only reach the
// cluster through a single address, such as a load balancer.

import { QuorateError } from "@quorate/contracts";
import type { StateNode } from "@quorate/node";
import { healthOf } from "@quorate/raft";
import type { State } from "@quorate/state";
import { type Context, Hono } from "hono";
import * as v from "valibot";
import { memberIdOf } from "../../node/status-report.ts";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { validateQuery } from "../requests/validators.ts";
import { requestError } from "../responses/problem.ts";
import { jsonResponse } from "../responses/success.ts";
import type { Service } from "../service.ts";
import type { ServiceEvent } from "../streams/event-feed.ts";
import {
  CONFIRM_TIMEOUT_MS,
  confirmedStatusOf,
  statusOf,
  statusQuery,
  statusSchema,
} from "./status.ts";

/** The response body of `GET /v1/status/members/:id/diagnostics`. */
export type MemberDiagnostics = {
  /** The member's recent events, oldest first. */
  readonly events: readonly ServiceEvent[];
  /** The member's metrics, in the Prometheus text format. */
  readonly metrics: string;
};

type Topic = "status" | "confirmedStatus" | "diagnostics";

type Parts = {
  readonly service: Service;
  readonly reports: StateNode<State>["memberReports"];
  readonly diagnostics: () => MemberDiagnostics;
};

/** Leaves the member enough time to report that it couldn't confirm its leader. */
const TIMEOUT_MS = CONFIRM_TIMEOUT_MS + 500;

const diagnosticsSchema = v.object({ events: v.array(v.unknown()), metrics: v.string() });

export function memberReportRoutes(parts: Parts): Hono {
  return new Hono()
    .get(
      "/v1/status/members/:id",
      requireRole("monitor"),
      operation({
        summary: "Get a member's view of the cluster, through any node",
        responses: { 200: statusSchema },
      }),
      validateQuery(statusQuery),
      (c) => respond(c, parts, c.req.valid("query").confirm ? "confirmedStatus" : "status"),
    )
    .get(
      "/v1/status/members/:id/diagnostics",
      requireRole("monitor"),
      operation({
        summary: "Get a member's recent events and metrics, through any node",
        responses: { 200: diagnosticsSchema },
      }),
      (c) => respond(c, parts, "diagnostics"),
    );
}

/** Returns this node's own report on a topic. */
export async function ownReport({ service, diagnostics }: Parts, topic: string): Promise<object> {
  if (topic === "diagnostics") return diagnostics();
  return topic === "confirmedStatus" ? confirmedStatusOf(service) : statusOf(service);
}

async function respond(c: Context, parts: Parts, topic: Topic): Promise<Response> {
  const { node } = parts.service;
  const id = memberIdOf(node, c.req.param("id") ?? "");
  const report = await (id === node.id ? ownReport(parts, topic) : peerReport(parts, id, topic));
  const { clusterId, lastApplied: index, term } = node.raft.currentStatus();
  const details = { clusterId, position: { index, term }, consistency: "stale" } as const;
  return jsonResponse(c, report, { details });
}

async function peerReport({ service, reports }: Parts, id: string, topic: Topic): Promise<object> {
  const { node } = service;
  const member = healthOf(node).members.find((each) => each.id === id);
  if (member === undefined) {
    throw requestError("QUORATE_NOT_FOUND", `Node "${id}" is not a member of the cluster.`);
  }
  // Don't make the operator wait for a member that's already known to be unresponsive.
  const isSilent = member.state === "silent";
  const request = { to: id, topic, timeoutMs: TIMEOUT_MS };
  const report = isSilent ? undefined : await reports.request(request);
  if (report !== undefined) return report;
  throw new QuorateError({
    code: "QUORATE_PEER_UNREACHABLE",
    message: `Node "${node.id}" didn't get a report from node "${id}".`,
    hint: "Check that the member is running, isn't busy, and has an HTTP server.",
    retryable: true,
    outcome: "none",
  });
}
