// Requests and responses between nodes, with which a follower sends to its leader what only the
// leader can do. They travel through the transport like the messages of Raft, so they may be lost
// or duplicated.
//
// The first byte of a call is its type, which selects the handler. Each layer declares its own:
// `@quorate/node` from 0x01, its second engine from 0x40, and this package from 0x80.

import type { PeerCallRequest, PeerCallResponse, Clock, Random } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/internal";
import type { NodeId, Raft } from "@quorate/core";
import type { CallOptions } from "../api.ts";
import { busy, outcomeUnknown, stopped } from "../errors.ts";
import { ReceivedCalls } from "./received-calls.ts";
import { Waiting } from "./waiting.ts";

type PeerCallsParts = {
  readonly nodeId: NodeId;
  readonly send: (message: PeerCallRequest | PeerCallResponse) => void;
  readonly raft: Pick<Raft, "lastCommitted" | "reportCommitted">;
  readonly clock: Clock;
  readonly random: Random;
  /** Receives the calls for which Raft has no handler. */
  readonly onCall: CallHandler | undefined;
};

/** Returns the response to a call. It receives the whole call, including the type. */
type CallHandler = (data: Uint8Array) => Uint8Array | void | Promise<Uint8Array>;
type OwnHandler = (data: Uint8Array, from: NodeId) => ReturnType<CallHandler>;

/** The most outgoing calls that wait for a response, and the most calls in `onCall`. */
const MAX_CALLS = 10_000;
/** The response to a call beyond that limit. No handler may return these bytes. */
const BUSY_RESPONSE = new TextEncoder().encode("QUORATE_BUSY");

/** The calls between one node and the other nodes of its cluster. */
export class PeerCalls {
  readonly #parts: PeerCallsParts;
  readonly #waiting = new RecentMap<Waiting<Uint8Array>>();
  readonly #handlers = new Map<number | undefined, OwnHandler>();
  readonly #received = new ReceivedCalls();
  #nextId: number;
  #serving = 0;

  constructor(parts: PeerCallsParts) {
    this.#parts = parts;
    // The ids begin at a random number. Otherwise a restarted node could mistake a late response
    // to its previous run for the response to a new call.
    this.#nextId = Math.floor(parts.random() * 2 ** 52);
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "PeerCalls";
  }

  /**
   * Sends a call to another node. Rejects with an unknown outcome if no response arrives in time.
   */
  call(to: NodeId, data: Uint8Array, options: CallOptions): Promise<Uint8Array> {
    if (this.#waiting.size >= MAX_CALLS) return Promise.reject(busy("calls to other nodes"));
    const { clock, nodeId, send } = this.#parts;
    const requestId = this.#nextId++;
    const caller = new Waiting<Uint8Array>(clock.now(), options, "unknown");
    const cancel = clock.schedule(caller.deadlineMs, () => {
      caller.reject(
        outcomeUnknown(`${to} did not respond to a call within ${caller.timeoutMs} ms`),
      );
    });
    this.#waiting.set(requestId, caller);
    send({ type: "callRequest", from: nodeId, to, term: 0, requestId, data });
    return caller.promise.finally(() => {
      cancel();
      this.#waiting.delete(requestId);
    });
  }

  /** The handler limits its own calls in progress: only it can prove that a call has no effect. */
  handle(type: number, handler: OwnHandler): void {
    this.#handlers.set(type, handler);
  }

  /** Serves a request, or resolves the call to which a response belongs. The node calls it. */
  receive(message: PeerCallRequest | PeerCallResponse): void {
    if (message.type === "callRequest") {
      void this.#serve(message);
      return;
    }
    const caller = this.#waiting.get(message.requestId);
    if (caller === undefined) return;
    // The response may report a write, and its caller may wait until this node has applied it.
    this.#parts.raft.reportCommitted({ index: message.commitIndex, term: message.commitTerm });
    if (isBusyResponse(message.data)) caller.reject(peerBusy(message.from));
    else caller.resolve(message.data);
  }

  /** Rejects the pending calls. The node calls it when it stops. */
  rejectAll(): void {
    const { nodeId } = this.#parts;
    for (const caller of this.#waiting.values()) caller.reject(stopped(nodeId, "unknown"));
  }

  async #serve({ from, requestId, data: request }: PeerCallRequest): Promise<void> {
    const { nodeId, raft, send } = this.#parts;
    // A call that is rejected is recorded too, so that its duplicate cannot run later.
    if (!this.#received.add(from, requestId)) return;
    const handler = this.#handlers.get(request[0]) ?? ((call) => this.#passToOnCall(call));
    const data = await responseOf(() => handler(request, from));
    const { index: commitIndex, term: commitTerm } = raft.lastCommitted;
    const header = { from: nodeId, to: from, term: 0 };
    send({ type: "callResponse", ...header, requestId, commitIndex, commitTerm, data });
  }

  async #passToOnCall(request: Uint8Array): Promise<Uint8Array> {
    if (this.#serving >= MAX_CALLS) return BUSY_RESPONSE;
    this.#serving += 1;
    const response = await responseOf(() => this.#parts.onCall?.(request));
    this.#serving -= 1;
    return response;
  }
}

function isBusyResponse(data: Uint8Array): boolean {
  if (data.length !== BUSY_RESPONSE.length) return false;
  return BUSY_RESPONSE.every((byte, position) => byte === data[position]);
}

/** The peer may have rejected a duplicate of a call that had run before its restart. */
function peerBusy(peer: NodeId): Error {
  return outcomeUnknown(`too many calls of other nodes are waiting at ${peer}`, {
    isPeerBusy: true,
  });
}

/** Passes a call to the handler of its type. The response is empty if the type is unknown. */
export function dispatchCall(
  data: Uint8Array,
  handlers: { readonly [type: number]: CallHandler | undefined },
): Promise<Uint8Array> {
  return responseOf(() => handlers[data[0] ?? 0]?.(data));
}

/** The response is empty if the handler throws, so that a malformed call cannot stop this node. */
async function responseOf(handle: () => ReturnType<CallHandler>): Promise<Uint8Array> {
  try {
    return (await handle()) ?? new Uint8Array(0);
  } catch {
    return new Uint8Array(0);
  }
}
