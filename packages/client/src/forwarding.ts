// Decides whether a client asks followers to forward its requests to the leader.
//
// Going straight to the leader is faster, so that's the default. But from behind a load balancer or
// a published container port, the leader's advertised address is usually unreachable. A call that
// runs into this turns forwarding on.
//
// While it's on, we look for a direct route with an occasional empty read. Using real calls for
// that would stall them whenever the address silently drops packets.

import { type Clock, isQuorateError, type QuorateError } from "@quorate/contracts";
import { decodeResult, emptyQuery, encodeCall } from "@quorate/state/protocol";
import type { Endpoints } from "./endpoints.ts";
import { baseOf, type Receiver, type Sent } from "./links/link.ts";
import { type ClientRequest, type EncodedRequest, encodeRequest } from "./protocol/requests.ts";

/** The subset of `ClientCalls` that's needed to look for a direct route. */
type Calls = {
  readonly clock: Clock;
  readonly endpoints: Endpoints;
  readonly clusterId: string | undefined;
  send(endpoint: string, request: EncodedRequest, receiver: Receiver): Sent;
};

const FIRST_PROBE_MS = 1000;
const MAX_PROBE_INTERVAL_MS = 30_000;
const PROBE_TIMEOUT_MS = 1000;

export class Forwarding {
  isOn = false;
  readonly #calls: Calls;
  #intervalMs = FIRST_PROBE_MS;
  #nextProbeMs = 0;
  #probe: Sent | undefined;

  constructor(calls: Calls) {
    this.#calls = calls;
  }

  turnOn(): void {
    if (this.isOn) return;
    this.isOn = true;
    this.#intervalMs = FIRST_PROBE_MS;
    this.#nextProbeMs = this.#calls.clock.now() + FIRST_PROBE_MS;
  }

  /** Must be called whenever a request that can be forwarded is sent to `endpoint`. */
  probeIfDue(endpoint: string, nowMs: number): void {
    if (nowMs < this.#nextProbeMs) return;
    this.#intervalMs = Math.min(2 * this.#intervalMs, MAX_PROBE_INTERVAL_MS);
    this.#nextProbeMs = nowMs + this.#intervalMs;
    // We only care about redirects. A response from the leader doesn't prove that the route is
    // direct, because the endpoint may be a load balancer that picks a follower next time.
    this.#ask(endpoint, (error) => {
      const leader = error && leaderIn(error, endpoint);
      if (leader !== undefined && leader !== endpoint) this.#tryLeader(leader);
    });
  }

  close(): void {
    this.#probe?.discard();
  }

  #tryLeader(leader: string): void {
    this.#ask(leader, (error, clusterId) => {
      if (error !== undefined || clusterId !== this.#calls.clusterId) return;
      this.isOn = false;
      this.#calls.endpoints.leader = leader;
    });
  }

  /** Sends an empty read, and calls `onResponse` if a node responds. */
  #ask(
    endpoint: string,
    onResponse: (error: QuorateError | undefined, clusterId: string | undefined) => void,
  ): void {
    this.#probe?.discard();
    this.#probe = this.#calls.send(endpoint, encodeRequest(emptyRead(PROBE_TIMEOUT_MS)), {
      onLost: () => {},
      onResponse: (response, clusterId) => {
        try {
          decodeResult(response);
        } catch (error) {
          if (isQuorateError(error)) onResponse(error, clusterId);
          return;
        }
        onResponse(undefined, clusterId);
      },
    });
  }
}

/** Returns a no-op linearizable query, which only succeeds if there's a leader with a quorum. */
export function emptyRead(timeoutMs: number): ClientRequest {
  const conditions = {
    consistency: "linearizable",
    forward: false,
    minIndex: 0,
    maxAgeMs: Infinity,
    timeoutMs,
  } as const;
  return { type: "query", call: encodeCall(emptyQuery), conditions };
}

/** Extracts the leader's endpoint from a redirect error, using the same URL scheme as `asked`. */
export function leaderIn({ code, details }: QuorateError, asked: string): string | undefined {
  if (code !== "QUORATE_NOT_LEADER") return undefined;
  const address = details["address"];
  if (typeof address !== "string") return undefined;
  const url = URL.parse(`${new URL(asked).protocol}//${address}`);
  return url === null ? undefined : baseOf(url);
}
