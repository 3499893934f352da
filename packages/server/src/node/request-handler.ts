// Passes the decoded requests of `@quorate/client` to the node, and encodes the results. The client
// port and the HTTP port both use it. Every request gets exactly one response, except that a watch
// gets any number.

import type { ClientRequest } from "@quorate/client/protocol";
import { type Clock, codeOf, type EntryId, isQuorateError, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { StateNode } from "@quorate/node";
import type { Queried, QueryOptions } from "@quorate/raft";
import { withRemoval } from "@quorate/raft/internal";
import type { Call, Data, State } from "@quorate/state";
import { callSpan } from "@quorate/state/internal";
import {
  type CallResult,
  callsIn,
  callsOf,
  decodeCall,
  decodeRequest,
  encodeFailure,
  encodeResult,
  isBundleRequest,
} from "@quorate/state/protocol";
import type { Audit, Caller } from "../access/access-control.ts";
import type { Stage } from "../access/audited-text.ts";
import { checkCluster } from "./expected-cluster.ts";
import { statusReport } from "./status-report.ts";
import { countedQuery } from "./waiting-inputs.ts";
import { type WatchCallbacks, OpenWatches, type Watch } from "./watches.ts";

/** The parts of a `StateNode` that serve clients. */
export type ServedNode = Pick<
  StateNode<State>,
  "id" | "cluster" | "addresses" | "runRequest" | "raft" | "machine" | "monitor"
>;

/** Requests with one response. */
export type SingleRequest = Exclude<ClientRequest, { type: "watch" | "cancel" | "cluster" }>;

export type WatchRequest = Pick<Extract<ClientRequest, { type: "watch" }>, "call" | "minIndex">;

type HandleOptions = {
  readonly audit?: Audit | undefined;
  /** Returns true once the client no longer waits. Its queued command is dropped then. */
  readonly hasLeft?: (() => boolean) | undefined;
};

/** The client's end of a watch, where responses and failures are bytes. */
export type Watcher = Pick<WatchCallbacks, "isReady"> &
  Record<"onResult" | "onEnd", (bytes: Uint8Array) => void>;

/**
 * Returns the address at which clients reach a node: `HOST:PORT` and, over HTTP, a path.
 * Undefined if the node has no such address.
 */
export type AddressOf = (memberId: string) => string | undefined;

/** The index and term of responses that do not come from the log. */
const noEntry: EntryId = { index: 0, term: 0 };
/** The longest time that a query may wait. */
const MAX_WAIT_MS = 60_000;

/**
 * Throws `QUORATE_FORBIDDEN` unless the caller has the role that the request needs. For an
 * administrative request, returns the function that audits its result. Also throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function checkRole(caller: Caller, request: ClientRequest): Audit | undefined {
  switch (request.type) {
    case "transfer":
      return caller.requireAdmin({ action: "transfer leadership", input: request.to ?? "" });
    case "write":
      if (isBundleRequest(request.request)) caller.checkBundle();
      // Without an administrative command, only the role `write` is required.
      if (!mayCall(request.request, caller.control.adminCommands)) {
        return caller.requireCommands([]);
      }
      return caller.requireCommands(callsOf(decodeRequest(request.request)).flatMap(callsIn));
    case "query":
    case "watch":
    case "cancel":
    case "cluster":
    case "status":
      caller.require("read");
      return undefined;
  }
}

/**
 * Returns false if a request certainly calls none of these commands. A request contains the paths
 * of its commands as UTF-8, and searching its bytes is cheaper than decoding them.
 */
function mayCall(request: Uint8Array, paths: ReadonlySet<string>): boolean {
  const bytes = Buffer.from(request.buffer, request.byteOffset, request.length);
  for (const path of paths) if (bytes.includes(path)) return true;
  return false;
}

/** Serves requests with one node. */
export class RequestHandler {
  readonly watches: OpenWatches;
  readonly #node: ServedNode;
  readonly #addressOf: AddressOf;

  constructor(node: ServedNode, addressOf: AddressOf, clock: Clock) {
    this.watches = new OpenWatches({ node: node.raft, machine: node.machine, clock });
    this.#node = node;
    this.#addressOf = addressOf;
  }

  /** The id of the node's cluster; undefined while it belongs to none. */
  get clusterId(): string | undefined {
    return this.#node.raft.clusterId;
  }

  get keyWindowMs(): number {
    return this.#node.machine.limits.keyWindowMs;
  }

  /**
   * Throws unless the node may respond to a client of this cluster. Any client may read the status.
   */
  checkCluster({ type }: Pick<ClientRequest, "type">, expectedId: string | undefined): void {
    if (type !== "status") checkCluster(this.#node.raft, expectedId);
  }

  /**
   * Resolves with the encoded result or failure, and never rejects. `asked` is a promise if the
   * request still waits for the option `authorize`.
   */
  async handle(
    asked: SingleRequest | Promise<SingleRequest>,
    { audit, hasLeft }: HandleOptions = {},
  ): Promise<Uint8Array> {
    let stage: Stage = "denied";
    try {
      const request = "type" in asked ? asked : await asked;
      stage = "permitted";
      if (request.type === "query") {
        const { call, conditions } = request;
        const options =
          conditions.timeoutMs > MAX_WAIT_MS
            ? { ...conditions, timeoutMs: MAX_WAIT_MS }
            : conditions;
        const queried = await this.#query(decodeCall(call), options);
        const result = okResult(queried, queried.result);
        const wasLeaseMissing = queried.consistency !== conditions.consistency;
        return encodeResult(wasLeaseMissing ? { ...result, wasLeaseMissing } : result);
      }
      const result =
        request.type === "write"
          ? (await this.#node.runRequest(request.request, { hasLeft })).result
          : await this.#resultOf(request);
      audit?.(result.type === "rejected" ? result.code : "ok", stage);
      return encodeResult(result);
    } catch (error) {
      audit?.(codeOf(error) ?? "QUORATE_INTERNAL", stage);
      return this.#failure(error);
    }
  }

  /** Starts a watch. The watcher is never called before this method returns. */
  watch(request: WatchRequest, { isReady, onResult, onEnd }: Watcher): Watch {
    const { call, minIndex } = request;
    const { raft, id } = this.#node;
    const onError = (error: unknown): void => onEnd(this.#failure(error));
    const callbacks: WatchCallbacks = {
      isReady,
      onResult: (value, index) => {
        if (index < minIndex) {
          watch.end();
          onError(behindClient(id, { minIndex, lastApplied: index }));
          return;
        }
        onResult(encodeResult(okResult({ index, term: raft.currentStatus().term }, value)));
      },
      onError,
    };
    // A client does not wait for this node to find a leader: it asks the next node.
    const watch = this.watches.follow(call, callbacks, { startMs: 0 });
    return watch;
  }

  #query(call: Call, options: QueryOptions): Promise<Queried<unknown>> {
    const query = () => countedQuery(this.#node.raft, call, options);
    if (call.traceparent === undefined) return query();
    return callSpan(call, this.#node, call.traceparent).around(query);
  }

  /** Encodes an error, with the details that a client needs to continue at another node. */
  #failure(thrown: unknown): Uint8Array {
    const { names } = this.#node.monitor;
    const error = names.inError(withRemoval(thrown, this.#node.raft));
    const { state, id } = this.#node.raft.currentStatus();
    if (state !== "running") return encodeFailure(names.inError(stopped(id, error)));
    if (!isQuorateError(error) || error.code !== "QUORATE_NOT_LEADER") return encodeFailure(error);
    const { details } = error;
    const address = this.#addressOf(String(details["leaderId"]));
    const known = address === undefined ? details : { ...details, address };
    return encodeFailure(copyError(error, { details: known }));
  }

  async #resultOf(
    request: Exclude<SingleRequest, { type: "write" | "query" }>,
  ): Promise<CallResult> {
    if (request.type === "status") return okResult(noEntry, statusReport(this.#node));
    const transferred = await this.#node.raft.transferLeadership(request.to);
    return okResult(noEntry, { ...transferred });
  }
}

export function tooLarge(
  what: "request" | "response",
  sizeBytes: number,
  limitBytes: number,
): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the ${what} has ${sizeBytes} bytes, the limit is ${limitBytes}`,
    hint: "use smaller values, or several requests",
    outcome: what === "response" ? "unknown" : "none",
  });
}

/** Returns the result of a request that does not enter the log. `value` must be plain data. */
function okResult({ index, term }: EntryId, value: unknown): CallResult {
  return { type: "ok", index, term, replayed: false, value: value as Data | undefined };
}

/** The error is retryable, because another node may respond, whatever stopped this node. */
function stopped(id: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: `${id} has stopped`,
    hint: "send the request to another node",
    retryable: true,
    outcome: isQuorateError(cause) ? cause.outcome : "unknown",
  });
}

/** A watch must not go back to a state that is older than a response that its client has. */
function behindClient(
  id: string,
  details: { minIndex: number; lastApplied: number },
): QuorateError {
  const message =
    `${id} is up to date at index ${details.lastApplied}, ` +
    `but the watch requires index ${details.minIndex}`;
  return new QuorateError({ code: "QUORATE_MEMBER_BEHIND", reason: "minIndex", message, details });
}
