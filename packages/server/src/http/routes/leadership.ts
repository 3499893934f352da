// The leadership transfer route (thesis 3.10). Leadership goes to the voter that the client names,
// or by default to the voter with the most up-to-date log.

import { codeOf } from "@quorate/contracts";
import { healthOf } from "@quorate/raft";
import { type Context, Hono } from "hono";
import * as v from "valibot";
import { scopeOf } from "../context.ts";
import { builtIn } from "../middleware/roles.ts";
import { redirectIfPreferred } from "../requests/parameters.ts";
import { optional } from "../requests/schemas.ts";
import { rejectHeaders, validateJson, validateQuery } from "../requests/validators.ts";
import { jsonResponse } from "../responses/success.ts";
import { detailOf, leaderOf, type ProblemOptions, problemResponse } from "../responses/problem.ts";
import * as schemas from "../responses/schemas.ts";
import { memberIdOf } from "../../node/status-report.ts";
import type { Service } from "../service.ts";

const MAX_ID_BYTES = 256;

/** Rejection reasons that persist until the configuration changes. All the others are temporary. */
const lastingReasons: ReadonlySet<unknown> = new Set(["notAVoter", "noOtherVoter"]);

const sizeRule = ({ received }: { received: string }): string =>
  `must be 1 to ${MAX_ID_BYTES} bytes long, but is ${received} bytes`;
const nodeId = v.pipe(
  v.string("must be a string containing a node ID"),
  v.minBytes(1, sizeRule),
  v.maxBytes(MAX_ID_BYTES, sizeRule),
);

export function leadershipRoutes(service: Service): Hono {
  return new Hono().post(
    "/v1/cluster/leader-transfer",
    builtIn("admin", "Transfer leadership", schemas.newLeader),
    validateQuery({}),
    validateJson({
      to: optional(
        nodeId,
        "The node to transfer leadership to. Defaults to the voter with the most up-to-date log.",
      ),
    }),
    async (c) => {
      // Reject idempotency keys, because the cluster doesn't store them for transfers and a retry
      // would move leadership again.
      rejectHeaders(c, ["idempotency-key", "if-match", "if-none-match"]);
      redirectIfPreferred(c);
      try {
        return await transfer(c, service, c.req.valid("json").to);
      } catch (error) {
        const options = problemOptionsOf(service, error);
        if (options === undefined) throw error;
        return problemResponse(c, service, error, options);
      }
    },
  );
}

async function transfer(c: Context, service: Service, to: string | undefined): Promise<Response> {
  const { raft, monitor } = service.node;
  const target = to === undefined ? undefined : memberIdOf(service.node, to);
  const send = () => raft.transferLeadership(target, { forward: true });
  const { leaderId, term } = await scopeOf(c).writes.track(send);
  // The transfer succeeded, so don't fail just because the new leader has no HTTP address.
  const place = leaderOf(service, leaderId) ?? { id: leaderId, http: null };
  const name = monitor.names.of(leaderId);
  const leader = name === leaderId ? place : { ...place, name };
  const position = { index: raft.currentStatus().lastApplied, term };
  const notice = standbyNotice(service, leaderId);
  return jsonResponse(c, { leader, term, ...(notice && { notice }) }, { position });
}

/**
 * Operators transfer leadership to clear a host for maintenance, so they need to know that an
 * application in standby mode doesn't move with it.
 */
function standbyNotice({ node }: Service, leaderId: string): string | undefined {
  const activeId = healthOf(node).database?.activeNodeId;
  if (activeId === undefined || activeId === leaderId) return undefined;
  return (
    `the application is still running on the active node "${node.monitor.names.of(activeId)}", ` +
    "which will take leadership back. To move the application to a standby, stop or restart it " +
    "on that node"
  );
}

/**
 * Overrides the status and hint for errors that have a specific meaning in a leadership transfer.
 */
function problemOptionsOf(service: Service, error: unknown): ProblemOptions | undefined {
  if (codeOf(error) === "QUORATE_PROPOSAL_TIMEOUT") {
    return { hint: "Check which node is the leader before you retry the request." };
  }
  if (codeOf(error) !== "QUORATE_TRANSFER_REJECTED") return undefined;
  const reason = detailOf(error, "reason");
  const { voters } = service.node.raft.currentStatus().configuration;
  const names = voters.map((id) => service.node.monitor.names.of(id));
  const hint =
    reason === "inProgress"
      ? "Wait for the other transfer to finish, which usually takes less than a second."
      : `Choose a voter other than the current leader. The voters are: ${names.join(", ")}.`;
  return { status: lastingReasons.has(reason) ? 422 : 409, hint };
}
