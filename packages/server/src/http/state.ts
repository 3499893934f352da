// One request to a route of an application: its checked parts, its calls of the state, and its answer.

import { codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import {
  batchCaller,
  type Call,
  type CallName,
  type CallResult,
  encodeCall,
  errorOf,
} from "@quorate/state/internal";
import type { Caller } from "../access/access-control.ts";
import { type Action, callActions, keyOfUser, queryActions } from "../access/authorization.ts";
import type { Role } from "../access/rules.ts";
import { checkCluster, clusterHeaderOf, expectedClusterOf } from "../node/expected-cluster.ts";
import type { Service } from "./service.ts";
import { countedQuery } from "../node/waiting-inputs.ts";
import { type AnswerFacts, headersOf, jsonParts, streamHeaders } from "./responses/answers.ts";
import { checkMembers, type JsonObject, parseJson, readValue, storable } from "./requests/body.ts";
import { type ChangesView, problemEvent } from "./streams/change-streams.ts";
import { deferredResponse, responseOf } from "./listener/lazy-response.ts";
import type { JsonValue } from "../json/json-value.ts";
import { nameInPath } from "./requests/names.ts";
import { callNameOf, lastEventIdOf, readRequestOf } from "./requests/parameters.ts";

/** The facts that all requests to one route share. `parameters` has their segments in the path. */
export type RouteContext = {
  readonly service: Service;
  readonly path: string;
  readonly role: Role;
  readonly parameters: ReadonlyMap<string, number>;
};

/** The request of an identified client. `body` has the bytes of its body, if they have all arrived. */
export type Arrival = {
  readonly request: Request;
  readonly caller: Caller;
  readonly body?: Uint8Array | undefined;
  /**
   * True if the node's own port received the request. Only that port accepts deferred responses.
   */
  readonly isFromListener?: boolean;
};

/** A request and the way to its answer. Everything here throws errors that become problems. */
export class Exchange {
  readonly request: Request;
  /** The client. `caller.require("admin")` throws `QUORATE_FORBIDDEN` unless it has that role. */
  readonly caller: Caller;
  /** Headers of the answer, also if it is a problem. */
  readonly headers: Record<string, string> = {};
  /** The watches and feeds of the response. They are authorized again while it is open. */
  readonly followed: Action[] = [];
  readonly #route: RouteContext;
  readonly #arrival: Arrival;
  #facts: AnswerFacts | undefined;
  #hasReadBody = false;

  constructor(route: RouteContext, arrival: Arrival) {
    this.#route = route;
    this.#arrival = arrival;
    this.request = arrival.request;
    this.caller = arrival.caller;
  }

  /** Keeps Vue from wrapping this object in a proxy, which cannot read private fields. */
  get [Symbol.toStringTag](): string {
    return "Exchange";
  }

  /** Returns a parameter of the path, such as `name` of `/v1/counters/:name`, percent-decoded. Throws `QUORATE_NAME_INVALID`. */
  parameter(name: string): string {
    const segment = this.#route.parameters.get(name);
    if (segment === undefined)
      throw new Error(`the route ${this.#route.path} has no parameter ${name}`);
    return nameInPath(this.request.url, segment);
  }

  /** Reads the body: a JSON object with some of these members. Throws the errors of `readValue`. */
  async body(
    members: readonly string[],
    options: { readonly mayBeEmpty?: boolean } = {},
  ): Promise<JsonObject> {
    return checkMembers(await this.#readBody(options.mayBeEmpty ?? false), members);
  }

  /** Reads the body: any JSON value, or undefined if it is empty. Throws the errors of `readValue`. */
  async value(): Promise<JsonValue | undefined> {
    const value = await this.#readBody(true);
    return value === undefined ? undefined : storable(value, "The body");
  }

  /** Returns a query parameter that contains JSON; undefined if it is absent. Throws `QUORATE_JSON_INVALID`, `QUORATE_REQUEST_INVALID`. */
  valueInUrl(name: string): JsonValue | undefined {
    const text = new URL(this.request.url).searchParams.get(name);
    const subject = `The parameter ${name}`;
    return text === null ? undefined : storable(parseJson(text, subject), subject);
  }

  /** Calls a command, once for each `Idempotency-Key`. Rejects with its refusal, or the error of `StateNode.propose`. */
  async call(call: Call): Promise<unknown> {
    const result = await this.#propose(call);
    if (result.type === "refused") throw this.#explained(errorOf(result));
    return result.answer;
  }

  /**
   * Calls 1 to 1,000 commands in order, once for each `Idempotency-Key`. Each has its own result: a
   * refused command does not undo the others. Rejects like `call` if no command has run.
   */
  async batch(calls: readonly Call[]): Promise<readonly PromiseSettledResult<unknown>[]> {
    const submit = batchCaller<object, never>({}, (checked) => this.#propose(checked));
    const results = await submit(() => calls as []); // the types of the commands are unknown here
    return (results as readonly PromiseSettledResult<unknown>[]).map((result) =>
      result.status === "rejected" ? { ...result, reason: this.#explained(result.reason) } : result,
    );
  }

  /** Answers a query at the level that the request asks for. Rejects with the error of `RaftNode.query`. */
  async read(call: Call): Promise<unknown> {
    const { raft } = this.#route.service.node;
    const options = readRequestOf(this.request);
    const { permissions } = this.caller;
    if (permissions !== undefined) await permissions.require(queryActions(call));
    this.#checkCluster();
    // Without a valid lease, the node answers a lease read as linearizable and returns that level.
    const { answer, index, term, consistency } = await countedQuery(raft, call, options);
    const ageMs = options.consistency === "stale" ? raft.currentStatus().stateAgeMs : undefined;
    this.#facts = { clusterId: raft.clusterId, position: { index, term }, consistency, ageMs };
    return answer;
  }

  /** Returns the response with these members, and with index and term of the latest call or query. */
  answer(body: object, status = 200): Response {
    const facts = this.#latestFacts();
    const { index, term } = facts.position;
    const parts = jsonParts({ ...body, index, term }, facts, { status, headers: this.headers });
    return this.#arrival.isFromListener === true ? deferredResponse(parts) : responseOf(parts);
  }

  /** Returns the response without a body. */
  emptyAnswer(): Response {
    return new Response(null, {
      status: 204,
      headers: Object.assign(headersOf(this.#latestFacts()), this.headers),
    });
  }

  /**
   * Resolves with server-sent events: the answer of a query now, and whenever it changes.
   * `membersOf` makes the JSON object of an event from an answer; its index is added. Rejects with
   * `QUORATE_CLUSTER_CHANGED` if `Last-Event-ID` is an event of another cluster.
   */
  async events(call: Call, membersOf: (answer: unknown) => object): Promise<Response> {
    await this.#follow(queryActions(call));
    const lastEvent = lastEventIdOf(this.request.headers);
    const stream = this.#route.service.events.open(call, { lastEvent, membersOf });
    const headers = {
      "content-type": "text/event-stream",
      "raft-consistency": "stale",
      ...clusterHeaderOf(this.#route.service.node.raft),
      ...streamHeaders,
    };
    return new Response(stream, { status: 200, headers });
  }

  /**
   * Resolves with the change feed of a table, such as `shop.orders`, as server-sent events.
   * `Last-Event-ID` takes precedence over `view.after`. Rejects with the errors of a feed.
   */
  async changes(table: string, view: ChangesView): Promise<Response> {
    await this.#follow([{ type: "changes", path: table, input: undefined }]);
    const { changes, node } = this.#route.service;
    const lastEventId = this.request.headers.get("last-event-id") || undefined;
    const after = lastEventId ?? view.after;
    const body = await changes.open(table, { ...view, after }).catch((error: unknown) => {
      // A browser never reconnects after an error response.
      const isTemporary = isQuorateError(error) && error.retryable;
      if (lastEventId !== undefined && isTemporary) return problemEvent(error);
      throw error;
    });
    const type = { "content-type": "text/event-stream" };
    const headers = { ...type, ...clusterHeaderOf(node.raft), ...streamHeaders };
    return new Response(body, { headers });
  }

  async #follow(actions: readonly Action[]): Promise<void> {
    await this.caller.permissions?.require(actions);
    this.#checkCluster();
    this.followed.push(...actions);
  }

  async #propose(call: Call | readonly Call[]): Promise<CallResult> {
    const { node } = this.#route.service;
    const name = callNameOf(this.request.headers);
    const calls = "path" in call ? [call] : call;
    // A route for the role admin has its own audit record.
    const audit = this.#route.role === "admin" ? undefined : this.caller.requireCommands(calls);
    const proposal = this.#proposeIfAllowed(call, name);
    if (audit !== undefined) {
      proposal.catch((error: unknown) => audit(codeOf(error) ?? "QUORATE_INTERNAL"));
    }
    const { result } = await proposal;
    audit?.(result.type === "refused" ? result.code : "ok");
    this.#facts = { clusterId: node.raft.clusterId, position: result, consistency: "linearizable" };
    if (result.replayed) this.headers["idempotency-replayed"] = "true";
    return result;
  }

  async #proposeIfAllowed(call: Call | readonly Call[], name: CallName = {}) {
    const { node } = this.#route.service;
    const { permissions } = this.caller;
    const calls = "path" in call ? [call] : call;
    const user = permissions && (await permissions.require(callActions(calls)));
    this.#checkCluster();
    if (user === undefined || name.key === undefined) return node.propose(encodeCall(call, name));
    return node.propose(encodeCall(call, { ...name, key: keyOfUser(user, name.key) }));
  }

  async #readBody(mayBeEmpty: boolean): ReturnType<typeof readValue> {
    // A second reading would succeed only if the body has arrived together with the headers.
    if (this.#hasReadBody || this.request.bodyUsed) {
      throw new Error(`the route ${this.#route.path} reads the body twice`);
    }
    this.#hasReadBody = true;
    const value = await readValue(this.#arrival, mayBeEmpty);
    this.#checkCluster();
    return value;
  }

  /** Even without the header, a route must not write to a cluster what it has read from another. */
  #checkCluster(): void {
    const expectedId = expectedClusterOf(this.request) ?? this.#facts?.clusterId;
    checkCluster(this.#route.service.node.raft, expectedId);
  }

  #latestFacts(): AnswerFacts {
    if (this.#facts === undefined) throw new Error("the route answers without a call or query");
    return this.#facts;
  }

  /** The facts of a command's refusal become members of the problem. */
  #explained(error: QuorateError): QuorateError {
    if (!("refusal" in error.details)) return error;
    const { code, message, hint, retryable, outcome } = error;
    const facts = error.details["refusal"];
    const details =
      typeof facts === "object" ? Object.fromEntries(Object.entries(facts ?? {})) : {};
    const described = this.#route.service.describeRefusal(code, facts);
    if (described !== undefined) {
      return new QuorateError({ code, message: described, hint: "", details });
    }
    return new QuorateError({ code, message, hint, retryable, outcome, details });
  }
}
