// Commits a change of the members for an HTTP request, if the conditions of the request hold.

import { codeOf, reasonOf } from "@quorate/contracts";
import type { MembershipChange } from "@quorate/raft";
import type { Context } from "hono";
import { catchUp } from "../../node/catch-up.ts";
import { checkCluster } from "../../node/expected-cluster.ts";
import { scopeOf } from "../context.ts";
import { parseClusterIndex } from "../requests/cluster-index.ts";
import {
  type Conditions,
  conditionsOf,
  failedCondition,
  type Tags,
} from "../requests/conditions.ts";
import { problemResponse, requestError } from "../responses/problem.ts";
import type { Service } from "../service.ts";
import { memberListEtag, memberListResponse } from "./member-list.ts";

/**
 * Commits changes through any node, and responds with the new list of members. A follower
 * forwards the changes to the leader. `planChanges` runs once this node is up to date.
 */
export async function commitChanges(
  c: Context,
  { force }: { readonly force: boolean | undefined },
  planChanges: () => readonly MembershipChange[],
): Promise<Response> {
  const { service, writes } = scopeOf(c);
  const { raft } = service.node;
  const conditions = conditionsOf(c);
  if (c.req.header("idempotency-key") !== undefined) {
    const message =
      "The header Idempotency-Key is not supported here; " +
      'use If-Match: "<configurationIndex>" instead.';
    throw requestError("QUORATE_REQUEST_INVALID", message, { field: "Idempotency-Key" });
  }
  try {
    // A follower catches up first, so that the result does not depend on the node.
    if (raft.currentStatus().role !== "leader") await catchUp(raft, { forward: true });
    const changes = planChanges();
    const expected = checkConditions(service, conditions);
    if (changes.length > 0) {
      const options = force === true ? { ...expected, force } : expected;
      const { index } = await writes.track(() => raft.changeMembership(changes, options));
      await untilApplied(service, index);
    }
    return memberListResponse(c, service, "linearizable");
  } catch (error) {
    const response = changeProblem(c, service, error);
    if (response === undefined) throw error;
    return response;
  }
}

/**
 * Waits until a follower has the change that it forwarded. The wait is limited, because a follower
 * that the change removes may never receive it.
 */
async function untilApplied({ node: { raft } }: Service, minIndex: number): Promise<void> {
  if (raft.currentStatus().configurationIndex >= minIndex) return;
  const options = { consistency: "stale", minIndex, timeoutMs: 1000 } as const;
  await catchUp(raft, options).catch(() => undefined);
}

/**
 * Throws `QUORATE_CHANGE_REJECTED` unless the conditions hold now, or `QUORATE_CLUSTER_CHANGED` if
 * `If-Match` fails and has a tag of another cluster.
 *
 * Returns the index that the core must check again, because another change may reach it first.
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
    throw requestError("QUORATE_CHANGE_REJECTED", "A condition does not hold.", details);
  }
  const dependsOnIndex = Array.isArray(conditions.match) || Array.isArray(conditions.noneMatch);
  return dependsOnIndex ? { expectedIndex: configurationIndex } : {};
}

/** A tag that is only a configuration index, such as `"17"`, refers to this cluster. */
function withCluster(tags: Tags, clusterId: string | undefined): Tags {
  if (tags === "any") return tags;
  return tags.map((tag) => tag.replace(/^"(\d+)"$/, `"$1@${clusterId}"`));
}

/** Returns the problem for errors that mean something special in a change of the members. */
function changeProblem(c: Context, service: Service, error: unknown): Response | undefined {
  if (codeOf(error) === "QUORATE_PROPOSAL_TIMEOUT") {
    const hint = "List the members before you retry the request: the change may have taken effect.";
    return problemResponse(c, service, error, { hint });
  }
  if (reasonOf(error) !== "configurationChanged") return undefined;
  const { configurationIndex: index } = service.node.raft.currentStatus();
  const message = `The members are not as expected: the configuration index is ${index}.`;
  const failure = requestError("QUORATE_PRECONDITION", message, { configurationIndex: index });
  return problemResponse(c, service, failure, {
    hint: "List the members again, then decide whether to retry the request.",
    headers: { etag: memberListEtag(service) },
  });
}
