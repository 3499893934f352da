// Commits membership changes for an HTTP request, provided that its preconditions are met.

import { codeOf, reasonOf } from "@quorate/contracts";
import type { MembershipChange } from "@quorate/raft";
import { emptyQuery } from "@quorate/state/protocol";
import type { Context } from "hono";
import { checkCluster } from "../../node/expected-cluster.ts";
import { scopeOf } from "../context.ts";
import { parseClusterIndex } from "../requests/cluster-index.ts";
import {
  type Conditions,
  conditionsOf,
  failedCondition,
  type Tags,
} from "../requests/conditions.ts";
import { redirectIfPreferred } from "../requests/parameters.ts";
import { badRequest, problemResponse, requestError } from "../responses/problem.ts";
import type { Service } from "../service.ts";
import { memberListEtag, memberListResponse } from "./member-list.ts";

/**
 * Commits membership changes and responds with the new member list. This works on any node, because
 * followers forward the changes to the leader. `planChanges` is called once this node has caught
 * up.
 */
export async function commitChanges(
  c: Context,
  { force }: { readonly force: boolean | undefined },
  planChanges: () => readonly MembershipChange[] | Promise<readonly MembershipChange[]>,
): Promise<Response> {
  const { service, writes } = scopeOf(c);
  const { raft } = service.node;
  const conditions = conditionsOf(c);
  if (c.req.header("idempotency-key") !== undefined) {
    const message =
      "The Idempotency-Key header isn't supported on this route; use `If-Match: " +
      '"<configurationIndex>"` instead.';
    throw badRequest(message, { field: "Idempotency-Key" });
  }
  redirectIfPreferred(c);
  try {
    // Make a follower catch up first, so that the result is the same whichever node handles the
    // request.
    const isFollower = raft.currentStatus().role !== "leader";
    if (isFollower) await service.node.runQuery(emptyQuery, { forward: true });
    const changes = await planChanges();
    const expected = checkConditions(service, conditions);
    if (changes.length > 0) {
      const options = { ...expected, ...(force === true && { force }), forward: true };
      const { index } = await writes.track(() => raft.changeMembership(changes, options));
      await untilApplied(service, index);
    }
    return await memberListResponse(c, service, "linearizable");
  } catch (error) {
    const response = changeProblem(c, service, error);
    if (response === undefined) throw error;
    return response;
  }
}

/**
 * Waits for a follower to receive the change that it forwarded. The wait has a timeout, because a
 * follower that's being removed may never receive the change.
 */
async function untilApplied({ node: { raft } }: Service, minIndex: number): Promise<void> {
  if (raft.currentStatus().configurationIndex >= minIndex) return;
  const options = { consistency: "stale", minIndex, timeoutMs: 1000 } as const;
  await raft.query(emptyQuery, options).catch(() => undefined);
}

/**
 * Throws `QUORATE_CHANGE_REJECTED` if the preconditions aren't currently met, or
 * `QUORATE_CLUSTER_CHANGED` if `If-Match` fails and contains a tag from a different cluster.
 *
 * Returns the configuration index for the Raft core to recheck, since another change could get
 * there first.
 */
function checkConditions(service: Service, conditions: Conditions): { expectedIndex?: number } {
  const { raft } = service.node;
  const { clusterId, configurationIndex } = raft.currentStatus();
  const match = withCluster(conditions.match ?? "any", clusterId);
  const noneMatch = withCluster(conditions.noneMatch ?? [], clusterId);
  const failed = failedCondition({ match, noneMatch }, memberListEtag(service));
  if (failed === "If-Match" && match !== "any") {
    for (const tag of match) checkCluster(raft, parseClusterIndex(tag.slice(1, -1))?.clusterId);
  }
  if (failed !== undefined) {
    const details = { reason: "configurationChanged" };
    throw requestError("QUORATE_CHANGE_REJECTED", "A precondition failed.", details);
  }
  const dependsOnIndex = Array.isArray(conditions.match) || Array.isArray(conditions.noneMatch);
  return dependsOnIndex ? { expectedIndex: configurationIndex } : {};
}

/** Adds this cluster's ID to any tag that's just a configuration index, such as `"17"`. */
function withCluster(tags: Tags, clusterId: string | undefined): Tags {
  if (tags === "any") return tags;
  return tags.map((tag) => tag.replace(/^"(\d+)"$/, `"$1@${clusterId}"`));
}

/** Builds the response for errors that have a specific meaning in a membership change. */
function changeProblem(c: Context, service: Service, error: unknown): Response | undefined {
  if (codeOf(error) === "QUORATE_PROPOSAL_TIMEOUT") {
    const hint =
      "The change may have taken effect, so list the members before you retry the request.";
    return problemResponse(c, service, error, { hint });
  }
  if (reasonOf(error) !== "configurationChanged") return undefined;
  const { configurationIndex: index } = service.node.raft.currentStatus();
  const message =
    "The membership doesn't match the request's precondition; the current configuration index " +
    `is ${index}.`;
  const failure = requestError("QUORATE_PRECONDITION", message, { configurationIndex: index });
  return problemResponse(c, service, failure, {
    hint: "List the members again, then decide whether to retry the request.",
    headers: { etag: memberListEtag(service) },
  });
}
