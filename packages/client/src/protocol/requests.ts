// The requests of clients. Each is encoded as a kind and its content. `@quorate/state` encodes the
// calls inside them, and also every response (`decodeResult`).

import { QuorateError } from "@quorate/contracts";
import { type Consistency, consistencies } from "@quorate/contracts/internal";
import { markRetry } from "@quorate/state/protocol";

/** The conditions that the state must meet before a node serves a query. */
export type ReadConditions = {
  readonly consistency: Consistency;
  /**
   * Lets followers serve `linearizable` and `lease` queries. A follower asks the leader for the
   * read index, and waits until it has applied that index.
   */
  readonly forward: boolean;
  /**
   * The lowest log index that the state must include; 0 accepts any state. With `client.lastIndex`,
   * the state includes all earlier calls of the client.
   */
  readonly minIndex: number;
  /** For `stale`: how long the node may have missed commits, in ms. `Infinity` sets no limit. */
  readonly maxAgeMs: number;
  /** How long the node may wait until it can respond, in ms. */
  readonly timeoutMs: number;
};

/**
 * A request to a node. `watch` gets responses until it fails. `cancel` and `cluster` get no
 * response. All other requests get one response.
 */
export type ClientRequest =
  /** A command or a request about a session, for the leader. See `encodeCall`. */
  | { readonly type: "write"; readonly request: Uint8Array }
  /** `call` is a query that `encodeCall` has encoded. */
  | { readonly type: "query"; readonly call: Uint8Array; readonly conditions: ReadConditions }
  /** The result of a query as of `minIndex` or later, then every result that differs. */
  | { readonly type: "watch"; readonly call: Uint8Array; readonly minIndex: number }
  /** Ends the watch with the same id, or drops that write if it is still queued. */
  | { readonly type: "cancel" }
  /** The status of the node that is asked. */
  | { readonly type: "status" }
  /** Transfers leadership to a voter. Without `to`, the leader chooses the voter. */
  | { readonly type: "transfer"; readonly to: string | undefined }
  /** The node executes the later requests of this connection only if it belongs to this cluster. */
  | { readonly type: "cluster"; readonly clusterId: string };

/** A request as it is sent. */
export type EncodedRequest = { readonly kind: number; readonly content: Uint8Array };

/** The position of a kind is its code on the wire. */
const kinds = [
  "response",
  "write",
  "query",
  "watch",
  "cancel",
  "status",
  "transfer",
  "cluster",
] as const;
/** The conditions take one byte for the consistency and `forward`, and three doubles. */
const conditionBytes = 1 + 3 * 8;
const maxClusterIdBytes = 128;
const forwardFlag = 0x80;
/**
 * The conditions are encoded here. A new `DataView` for each request would cost more than the rest
 * of its encoding.
 */
const scratch = new Uint8Array(conditionBytes);
const view = new DataView(scratch.buffer);
const nothing = new Uint8Array(0);
const anyState = {
  consistency: "stale",
  forward: false,
  maxAgeMs: Number.POSITIVE_INFINITY,
  timeoutMs: 0,
} as const;

/** The kind of a message that carries a response. */
export const responseKind = 0;
/** The kind of a request that starts a watch. */
export const watchKind: number = kinds.indexOf("watch");
/** The kind of a request that cancels another. */
export const cancelKind: number = kinds.indexOf("cancel");
/** The kind of a message with a cluster id. A node also sends it, if its welcome had no id. */
export const clusterKind: number = kinds.indexOf("cluster");

/** Encodes a request. The content of a write is not copied. */
export function encodeRequest(request: ClientRequest): EncodedRequest {
  const kind = kinds.indexOf(request.type);
  switch (request.type) {
    case "write":
      return { kind, content: request.request };
    case "query":
      return { kind, content: withConditions(request.conditions, request.call) };
    case "watch":
      return {
        kind,
        content: withConditions({ ...anyState, minIndex: request.minIndex }, request.call),
      };
    case "transfer":
      return { kind, content: new TextEncoder().encode(request.to ?? "") };
    case "cluster":
      return { kind, content: new TextEncoder().encode(request.clusterId) };
    case "cancel":
    case "status":
      return { kind, content: nothing };
  }
}

/** Returns a query or a watch with the mark of a retry, and any other request unchanged. */
export function markReadAsRetry(encoded: EncodedRequest): EncodedRequest {
  const type = kinds[encoded.kind];
  if (type !== "query" && type !== "watch") return encoded;
  const content = encoded.content.slice();
  content.set(markRetry(content.subarray(conditionBytes), {}), conditionBytes);
  return { kind: encoded.kind, content };
}

/**
 * Throws `QUORATE_DECODE_FAILED`. The call inside a request is checked later, when it is decoded.
 */
export function decodeRequest({ kind, content }: EncodedRequest): ClientRequest {
  const type = kinds[kind];
  switch (type) {
    case "write":
      return { type, request: content };
    case "query":
      return { type, conditions: readConditions(content), call: content.subarray(conditionBytes) };
    case "watch":
      return {
        type,
        minIndex: readConditions(content).minIndex,
        call: content.subarray(conditionBytes),
      };
    case "transfer":
      return { type, to: new TextDecoder().decode(content) || undefined };
    case "cluster":
      // The length is limited because a node stores this id for each connection.
      if (content.length > maxClusterIdBytes) throw notUnderstood("a cluster id that is too long");
      return { type, clusterId: new TextDecoder().decode(content) };
    case "cancel":
    case "status":
      return { type };
    default:
      throw notUnderstood(`a request of kind ${kind}`);
  }
}

/** Returns the error for bytes that violate the protocol. The receiver closes the connection. */
export function notUnderstood(problem: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `the bytes violate the client protocol: ${problem}`,
    hint: "use clients and nodes of compatible versions, and check the proxies between them",
    details: { problem },
    outcome: "none",
  });
}

function withConditions(conditions: ReadConditions, call: Uint8Array): Uint8Array {
  const { consistency, forward, minIndex, maxAgeMs, timeoutMs } = conditions;
  const content = new Uint8Array(conditionBytes + call.length);
  scratch[0] = consistencies.indexOf(consistency) + (forward ? forwardFlag : 0);
  view.setFloat64(1, minIndex);
  view.setFloat64(9, maxAgeMs);
  view.setFloat64(17, timeoutMs);
  content.set(scratch);
  content.set(call, conditionBytes);
  return content;
}

function readConditions(content: Uint8Array): ReadConditions {
  if (content.length < conditionBytes) throw notUnderstood("a query without conditions");
  scratch.set(content.subarray(0, conditionBytes));
  const first = view.getUint8(0);
  const consistency = consistencies[first & ~forwardFlag];
  const minIndex = view.getFloat64(1);
  const maxAgeMs = view.getFloat64(9);
  const timeoutMs = view.getFloat64(17);
  const isInRange =
    Number.isSafeInteger(minIndex) && minIndex >= 0 && maxAgeMs >= 0 && timeoutMs >= 0;
  if (consistency === undefined || !isInRange) {
    throw notUnderstood("conditions of a query that are out of range");
  }
  return { consistency, forward: first >= forwardFlag, minIndex, maxAgeMs, timeoutMs };
}
