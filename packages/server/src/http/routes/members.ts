// The routes of the membership: who belongs to the cluster, and changes of that, answered when they are committed.
// Thesis chapter 4.

import { keyWindowHeader } from "@quorate/client/internal";
import { codeOf } from "@quorate/contracts";
import { type Consistency, encodeAddress, type MembershipChange } from "@quorate/node";
import { emptyQuery } from "@quorate/state/internal";
import * as v from "valibot";
import { isWildcard, normalAddress } from "../../sockets/addresses.ts";
import { checkCluster } from "../../node/expected-cluster.ts";
import type { Service } from "../service.ts";
import { jsonAnswer } from "../responses/answers.ts";
import { invalidField } from "../requests/body.ts";
import { formatClusterIndex, parseClusterIndex } from "../requests/cluster-index.ts";
import {
  conditionHeaders,
  type Conditions,
  conditionsOf,
  failedCondition,
  type Tags,
} from "../requests/conditions.ts";
import { memberList } from "./member-list.ts";
import { flag, type InputOf, optional } from "../requests/validators.ts";
import {
  detailOf,
  pathOf,
  type ProblemOptions,
  problemResponse,
  requestError,
} from "../responses/problem.ts";
import { readRequestOf } from "../requests/parameters.ts";
import { members } from "../responses/schemas.ts";
import { builtIn, type BuiltInAnswer } from "../operation.ts";

const idRule = "must be 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit";
const anId = v.pipe(v.string(idRule), v.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/, idRule));
const ids = v.optional(v.array(anId, "must be a list of ids"), []);
const aRole = v.picklist(["voter", "learner"], 'must be "voter" or "learner"');
const range = "must be a whole number from 0 to 100";
const aPriority = v.pipe(
  v.number(range),
  v.integer(range),
  v.minValue(0, range),
  v.maxValue(100, range),
);

const anyChange = {
  summary: "Change the members",
  query: { force: optional(flag, "Makes the change even if the cluster would lose its quorum.") },
  headers: conditionHeaders,
  responses: { 200: members },
};

type Addresses = {
  readonly peer?: string | undefined;
  readonly http: string;
  readonly client?: string | undefined;
};

/** Refusals that hold until the caller asks for something else; the others are about this moment. */
const refusalStatuses: Record<string, number> = {
  unknownServer: 404,
  noVotersLeft: 422,
  addressTooLong: 422,
};

/** `GET /v1/cluster/members` */
export const getMembers: BuiltInAnswer = builtIn(
  { summary: "List the members", kind: "read", responses: { 200: members } },
  async (service, request) => {
    // Any linearizable read confirms that this node leads, or that its state is up to date.
    const used = await service.node.raft.query(emptyQuery, readRequestOf(request));
    return listResponse(service, used.consistency);
  },
);

/** `POST /v1/cluster/members` */
export const addMember: BuiltInAnswer = builtIn(
  {
    ...anyChange,
    summary: "Add a member; a voter is a learner until it has caught up",
    body: {
      id: anId,
      role: v.optional(aRole, "voter"),
      peer: v.optional(addressSchema("peer")),
      http: addressSchema("http"),
      client: v.optional(addressSchema("client")),
    },
  },
  (service, request, { id, role, ...input }) =>
    change(service, request, input, () => [
      {
        type: "addLearner",
        id,
        address: addressOf(service, id, input),
        promotes: role === "voter",
      },
    ]),
);

/** `PATCH /v1/cluster/members/{id}` */
export const changeMember: BuiltInAnswer = builtIn(
  {
    ...anyChange,
    summary: "Change the role or the priority of a member",
    body: { role: v.optional(aRole), priority: v.optional(aPriority) },
  },
  (service, request, { role, priority, ...input }) => {
    const id = memberInPath(request);
    if (role === undefined && priority === undefined) {
      throw invalidField("role", "or a priority is needed: nothing is to be changed");
    }
    return change(service, request, input, () => {
      const present = checkMember(service, id);
      const changes: MembershipChange[] = [];
      if (role !== undefined && role !== present)
        changes.push({ type: role === "voter" ? "promote" : "demote", id });
      if (priority !== undefined) changes.push({ type: "prioritize", id, priority });
      return changes;
    });
  },
);

/** `PATCH /v1/cluster/members`: uses joint consensus if more than one vote comes or goes. */
export const changeMembers: BuiltInAnswer = builtIn(
  {
    ...anyChange,
    summary: "Change several members in one step",
    body: { promote: ids, demote: ids, remove: ids },
  },
  (service, request, input) => {
    const types = ["promote", "demote", "remove"] as const;
    const changes = types.flatMap((type) => input[type].map((id) => ({ type, id })));
    if (changes.length === 0)
      throw invalidField("promote", "or demote or remove is needed: nothing is to be changed");
    return change(service, request, input, () => changes);
  },
);

/** `DELETE /v1/cluster/members/{id}` */
export const removeMember: BuiltInAnswer = builtIn(
  { ...anyChange, summary: "Remove a member" },
  (service, request, input) => {
    const id = memberInPath(request);
    return change(service, request, input, () => [{ type: "remove", id }]);
  },
);

/** `POST /v1/cluster/members/{id}/readmission` */
export const readmitMember: BuiltInAnswer = builtIn(
  { ...anyChange, summary: "Readmit a member that lost its disk", body: {} },
  (service, request, input) => {
    const id = memberInPath(request);
    return change(service, request, input, () => {
      // Only the leader knows the new store.
      if (service.node.raft.currentStatus().role !== "leader") {
        throw requestError("QUORATE_NOT_LEADER", "This node does not lead.");
      }
      const incarnation = service.node.raft
        .currentStatus()
        .peers.find((peer) => peer.id === id)?.mismatchedIncarnation;
      if (incarnation !== undefined) return [{ type: "readmit", id, incarnation }];
      checkMember(service, id);
      const message = `${id} has not contacted the leader with a new store: there is nothing to readmit.`;
      throw requestError("QUORATE_CHANGE_REFUSED", message, { reason: "notReplaced" });
    });
  },
);

/** Makes a change through any member. A follower forwards it to the leader. */
async function change(
  service: Service,
  request: Request,
  { force, ...headers }: InputOf<typeof anyChange>,
  changesOf: () => readonly MembershipChange[],
): Promise<Response> {
  if (request.headers.has("idempotency-key")) {
    const message =
      'The header Idempotency-Key is not supported here; use If-Match: "<configurationIndex>" instead.';
    throw requestError("QUORATE_REQUEST_INVALID", message, { field: "Idempotency-Key" });
  }
  try {
    const { raft } = service.node;
    // A follower catches up first, so that the result does not depend on the node.
    if (raft.currentStatus().role !== "leader") {
      await raft.query(emptyQuery, { forward: true });
    }
    const changes = changesOf();
    const options = { ...checkConditions(service, conditionsOf(headers)), ...(force && { force }) };
    if (changes.length > 0) {
      const { index } = await raft.changeMembership(changes, options);
      await untilApplied(service, index);
    }
    return listResponse(service, "linearizable");
  } catch (error) {
    const problem = problemOf(service, error);
    if (problem === undefined) throw error;
    return problemResponse(service, request.url, problem.error, problem);
  }
}

/** A follower may lack the change that it has forwarded. If it was removed, it may never get it. */
async function untilApplied({ node: { raft } }: Service, minIndex: number): Promise<void> {
  const { configurationIndex } = raft.currentStatus();
  if (configurationIndex < minIndex) {
    const options = { consistency: "stale", minIndex, timeoutMs: 1000 } as const;
    await raft.query(emptyQuery, options).catch(() => undefined);
  }
}

/**
 * Throws `QUORATE_CHANGE_REFUSED` unless the conditions hold now. The core checks the returned
 * index again, because another change may reach it first. Throws `QUORATE_CLUSTER_CHANGED` if
 * `If-Match` fails and has a tag of another cluster.
 */
function checkConditions(service: Service, conditions: Conditions): { expectedIndex?: number } {
  const { raft } = service.node;
  const { clusterId, configurationIndex } = raft.currentStatus();
  const match = withCluster(conditions.match ?? "any", clusterId);
  const noneMatch = withCluster(conditions.noneMatch ?? [], clusterId);
  const failed = failedCondition({ match, noneMatch }, etagOf(service));
  if (failed === "If-Match" && match !== "any") {
    for (const tag of match) checkCluster(raft, parseClusterIndex(tag.slice(1, -1))?.clusterId);
  }
  if (failed !== undefined) {
    const details = { reason: "configurationChanged" };
    throw requestError("QUORATE_CHANGE_REFUSED", "A condition does not hold.", details);
  }
  const dependsOnIndex = Object.values(conditions).some((tags) => tags !== "any");
  return dependsOnIndex ? { expectedIndex: configurationIndex } : {};
}

/** Contains the cluster id, because a restored cluster repeats the indexes of the lost one. */
function etagOf({ node }: Service): string {
  const { clusterId, configurationIndex: index } = node.raft.currentStatus();
  return `"${formatClusterIndex({ index, clusterId })}"`;
}

/** A tag that is only a configuration index, such as `"17"`, refers to this cluster. */
function withCluster(tags: Tags, clusterId: string | undefined): Tags {
  if (tags === "any") return tags;
  return tags.map((tag) => tag.replace(/^"(\d+)"$/, `"$1@${clusterId}"`));
}

/** Returns status and hint of the errors that are particular to changes. */
function problemOf(
  service: Service,
  error: unknown,
): (ProblemOptions & { readonly error: unknown }) | undefined {
  if (codeOf(error) === "QUORATE_PROPOSAL_TIMEOUT") {
    return {
      error,
      hint: "List the members before you repeat the request: the change may have taken effect.",
    };
  }
  if (codeOf(error) !== "QUORATE_CHANGE_REFUSED") return undefined;
  const reason = String(detailOf(error, "reason"));
  if (reason !== "configurationChanged") return { error, status: refusalStatuses[reason] ?? 409 };
  const { configurationIndex } = service.node.raft.currentStatus();
  const message = `The members are not as expected: the configuration index is ${configurationIndex}.`;
  const hint = "List the members again, then decide whether to repeat the request.";
  const failure = requestError("QUORATE_PRECONDITION", message, { configurationIndex });
  return { error: failure, hint, headers: { etag: etagOf(service) } };
}

function listResponse(service: Service, consistency: Consistency): Response {
  const { clusterId, lastApplied: index, term } = service.node.raft.currentStatus();
  const facts = { clusterId, position: { index, term }, consistency };
  const { keyWindowMs } = service.node.machine.limits;
  const headers = { etag: etagOf(service), [keyWindowHeader]: String(keyWindowMs) };
  return jsonAnswer(memberList(service), facts, { headers });
}

/** Returns the role of a member. Throws `QUORATE_CHANGE_REFUSED` if there is none with this id. */
function checkMember(service: Service, id: string): "voter" | "learner" {
  const { voters, learners } = service.node.raft.currentStatus().configuration;
  if (voters.includes(id)) return "voter";
  if (learners.includes(id)) return "learner";
  throw requestError("QUORATE_CHANGE_REFUSED", `${id} is not a member.`, {
    reason: "unknownServer",
    id,
  });
}

function memberInPath({ url }: Request): string {
  const id = pathOf(url).split(/[/?]/)[4];
  if (v.is(anId, id)) return id;
  throw requestError("QUORATE_NAME_INVALID", `The id of a node ${idRule}.`);
}

/** Accepts an address that other nodes can connect to, and returns its normal form. */
function addressSchema(purpose: keyof Addresses): v.GenericSchema<string> {
  const form = purpose === "http" ? "HOST:PORT or https://HOST:PORT" : "HOST:PORT";
  return v.pipe(
    v.string(`must be ${form}`),
    v.description(form),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const address = normalAddress(purpose, dataset.value);
      if (address !== undefined && !isWildcard(address.host)) return address.text;
      addIssue({
        message: address === undefined ? `must be ${form}` : "cannot be dialled by the other nodes",
      });
      return NEVER;
    }),
  );
}

/** Encodes the addresses of a member. It needs the same kinds as this node, and none that another member has. */
function addressOf(service: Service, id: string, given: Addresses): string {
  const { peer, http, client } = given;
  const own = service.node.addresses.of(service.node.id);
  if (peer === undefined && own?.peer !== undefined) throw invalidField("peer", "is missing");
  const { voters, learners } = service.node.raft.currentStatus().configuration;
  for (const other of [...voters, ...learners].filter((member) => member !== id)) {
    for (const field of ["peer", "http", "client"] as const) {
      if (given[field] === undefined || given[field] !== service.node.addresses.of(other)?.[field])
        continue;
      throw invalidField(field, `is the address of ${other}`);
    }
  }
  return encodeAddress({
    ...(peer !== undefined && { peer }),
    http,
    ...(client !== undefined && { client }),
  });
}
