// The requests of clients: a kind and its content. Calls are in the notation of `@quorate/state`.
// Every answer is a result or a failure in the same notation (`decodeResult`).

import { QuorateError } from "@quorate/contracts";

/** How fresh the answer to a query must be. */
export type Consistency =
  /** Sees every call that ended before the query began. */
  | "linearizable"
  /** The same while clocks drift within the bound that the servers assume; saves a round trip. */
  | "lease"
  /** Any node answers at once from its state, which may be old. */
  | "stale";

/** Which state a query wants to see. */
export type ReadConditions = {
  readonly consistency: Consistency;
  /** For `linearizable` and `lease`: any node answers, after it has asked the leader for the index that its state must reach. */
  readonly forward: boolean;
  /** The state is of this index of the log or later; 0: any. With `client.lastIndex`, it includes all earlier calls of the client. */
  readonly minIndex: number;
  /** For `stale`: how long the node may have missed commits, in ms. Infinity: without limit. */
  readonly maxAgeMs: number;
  /** How long the node may wait until it can answer, in ms. */
  readonly timeoutMs: number;
};

/**
 * What a client may ask of a node. `watch` gets any number of answers until it fails, `cancel` and
 * `cluster` get none, and all others get one.
 */
export type ClientRequest =
  /** A command or a request about a session, for the leader. See `encodeCall`. */
  | { readonly type: "write"; readonly request: Uint8Array }
  /** `call`: what `encodeCall` returns for a query. */
  | { readonly type: "query"; readonly call: Uint8Array; readonly conditions: ReadConditions }
  /** The answer of a query as of `minIndex` or later, then every answer that differs. */
  | { readonly type: "watch"; readonly call: Uint8Array; readonly minIndex: number }
  /** Ends the watch with the same id. */
  | { readonly type: "cancel" }
  /** The status of the node that is asked. */
  | { readonly type: "status" }
  /** Hands leadership to a voter; undefined: to the best one. */
  | { readonly type: "transfer"; readonly to: string | undefined }
  /** The node executes the later requests of this connection only if it belongs to this cluster. */
  | { readonly type: "cluster"; readonly clusterId: string };

/** A request as it is sent. */
export type EncodedRequest = { readonly kind: number; readonly content: Uint8Array };

/** By their numbers in messages. Zero is the kind of answers. */
const kinds = [
  "answer",
  "write",
  "query",
  "watch",
  "cancel",
  "status",
  "transfer",
  "cluster",
] as const;
const consistencies: readonly Consistency[] = ["linearizable", "lease", "stale"];
/** One byte for consistency and `forward`, then three numbers. */
const conditionBytes = 1 + 3 * 8;
const maxClusterIdBytes = 128;
const forwardFlag = 0x80;
/** A view of each request would cost more than the rest of its encoding. */
const scratch = new Uint8Array(conditionBytes);
const view = new DataView(scratch.buffer);
const nothing = new Uint8Array(0);
const anyState = {
  consistency: "stale",
  forward: false,
  maxAgeMs: Number.POSITIVE_INFINITY,
  timeoutMs: 0,
} as const;

/** The kind of a message that answers a request. */
export const answerKind = 0;
/** The kind of a request that starts a watch. */
export const watchKind: number = kinds.indexOf("watch");
/** The kind of a message with a cluster id. A node sends it too, if its welcome had no id. */
export const clusterKind: number = kinds.indexOf("cluster");

/** Returns a request as it is sent. The content of a write is not copied. */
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

/** Throws `QUORATE_DECODE_FAILED`. The calls in it are checked by their readers. */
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
      // A node keeps it for each connection.
      if (content.length > maxClusterIdBytes) throw notUnderstood("a cluster id that is too long");
      return { type, clusterId: new TextDecoder().decode(content) };
    case "cancel":
    case "status":
      return { type };
    default:
      throw notUnderstood(`a request of kind ${kind}`);
  }
}

/** The error for bytes that violate the protocol. The receiver closes the connection. */
export function notUnderstood(problem: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_DECODE_FAILED",
    message: `the bytes violate the client protocol: ${problem}`,
    hint: "connect only clients and servers of compatible versions, and no other program in between",
    details: { problem },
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
  const [minIndex, maxAgeMs, timeoutMs] = [
    view.getFloat64(1),
    view.getFloat64(9),
    view.getFloat64(17),
  ];
  const isInRange =
    Number.isSafeInteger(minIndex) && minIndex >= 0 && maxAgeMs >= 0 && timeoutMs >= 0;
  if (consistency === undefined || !isInRange)
    throw notUnderstood("conditions of a query that are out of range");
  return { consistency, forward: first >= forwardFlag, minIndex, maxAgeMs, timeoutMs };
}
