// `GET /v1/status/members/:id` and its `/diagnostics` return what one member reports about itself,
// no matter which node receives the request. The CLI relies on them when it can only reach the
// cluster through a single address, such as a load balancer.

import { QuorateError } from "@quorate/contracts";
import { healthOf } from "@quorate/raft";
import { type Context, Hono } from "hono";
import * as v from "valibot";
import { memberIdOf } from "../../node/status-report.ts";
import { builtIn } from "../middleware/roles.ts";
import { validateQuery } from "../requests/validators.ts";
import { requestError } from "../responses/problem.ts";
import { jsonResponse } from "../responses/success.ts";
import type { Service } from "../service.ts";
import type { ServiceEvent } from "../streams/event-feed.ts";
import { scrapeMetrics } from "./metrics.ts";
import { CONFIRM_TIMEOUT_MS, reportStatus, statusQuery, statusSchema } from "./status.ts";

/** The response body of `GET /v1/status/members/:id/diagnostics`. */
export type MemberDiagnostics = {
  /** The member's recent events, oldest first. */
  readonly events: readonly ServiceEvent[];
  /** The member's metrics, in the Prometheus text format. */
  readonly metrics: string;
};

type Topic = "status" | "confirmedStatus" | "diagnostics";

/** Leaves the member enough time to report that it couldn't confirm its leader. */
const TIMEOUT_MS = CONFIRM_TIMEOUT_MS + 500;

const diagnosticsSchema = v.object({ events: v.array(v.unknown()), metrics: v.string() });

export function memberReportRoutes(service: Service): Hono {
  return new Hono()
    .get(
      "/v1/status/members/:id",
      builtIn("monitor", "Get a member's view of the cluster, through any node", statusSchema),
      validateQuery(statusQuery),
      (c) => respond(c, service, c.req.valid("query").confirm ? "confirmedStatus" : "status"),
    )
    .get(
      "/v1/status/members/:id/diagnostics",
      builtIn(
        "monitor",
        "Get a member's recent events and metrics, through any node",
        diagnosticsSchema,
      ),
      (c) => respond(c, service, "diagnostics"),
    );
}

/** Returns this node's own report on a topic. */
export async function ownReport(service: Service, topic: string): Promise<object> {
  if (topic !== "diagnostics") {
    return reportStatus(service, { confirm: topic === "confirmedStatus" });
  }
  return {
    events: service.feed.recent(),
    metrics: scrapeMetrics(service),
  } satisfies MemberDiagnostics;
}

async function respond(c: Context, service: Service, topic: Topic): Promise<Response> {
  const { node } = service;
  const id = memberIdOf(node, c.req.param("id") ?? "");
  return jsonResponse(
    c,
    await (id === node.id ? ownReport(service, topic) : peerReport(service, id, topic)),
  );
}

async function peerReport({ node }: Service, id: string, topic: Topic): Promise<object> {
  const member = healthOf(node).members.find((each) => each.id === id);
  if (member === undefined) {
    throw requestError("QUORATE_NOT_FOUND", `Node "${id}" is not a member of the cluster.`);
  }
  // Don't make the operator wait for a member that's already known to be unresponsive.
  const isSilent = member.state === "silent";
  const request = { to: id, topic, timeoutMs: TIMEOUT_MS };
  const report = isSilent ? undefined : await node.memberReports.request(request);
  if (report !== undefined) return report;
  throw new QuorateError({
    code: "QUORATE_PEER_UNREACHABLE",
    message: `Node "${node.id}" didn't get a report from node "${id}".`,
    hint: "Check that the member is running, isn't busy, and has an HTTP server.",
    retryable: true,
    outcome: "none",
  });
}
