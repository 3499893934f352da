// Holds on to streams between HTTP requests if they have an open transaction or stored SQL. Each
// response includes a new random *baton*, which the next request exchanges for the stream, so two
// requests can never use a stream at the same time. See portable-batons.ts for all other streams.
//
// Only streams with an open transaction expire. They're closed lazily during a later request;
// there's no need for a timer because the leader rolls back an idle transaction that's in the way.

import { randomBytes } from "node:crypto";
import { QuorateError } from "@quorate/contracts";
import type { Owner, Stream } from "./stream.ts";

type Waiting = { readonly stream: Stream; readonly owner: Owner; readonly expiresMs: number };

const IDLE_LIMIT_MS = 10_000;
const MAX_STREAMS_PER_CLIENT = 128;

export class Batons {
  readonly #nodeId: string;
  /** The streams waiting for their next request, keyed by baton, oldest first. */
  readonly #waiting = new Map<string, Waiting>();

  constructor(nodeId: string) {
    this.#nodeId = nodeId;
  }

  /** Stores a stream and returns a single-use baton for resuming it. */
  keep(stream: Stream, owner: Owner, nowMs: number): string {
    this.#makeRoom(owner.client);
    const baton = `${randomBytes(32).toString("base64url")}@${this.#nodeId}`;
    const expiresMs = stream.isInTransaction ? nowMs + IDLE_LIMIT_MS : Infinity;
    this.#waiting.set(baton, { stream, owner, expiresMs });
    return baton;
  }

  /**
   * Exchanges a baton for its stream. Throws `BATON_INVALID` or `STREAM_EXPIRED`, which are the
   * codes that Hrana clients recognize.
   */
  take(baton: string, owner: Owner): Stream {
    const issuer = /^[\w-]{43}@(.{1,256})$/.exec(baton)?.[1];
    if (issuer !== this.#nodeId) throw this.#foreignBaton(issuer);
    const waiting = this.#waiting.get(baton);
    if (waiting === undefined || !isSame(waiting.owner, owner)) throw streamExpired();
    this.#waiting.delete(baton);
    return waiting.stream;
  }

  closeExpired(nowMs: number): void {
    for (const [baton, { expiresMs }] of this.#waiting) {
      if (expiresMs <= nowMs) this.#close(baton);
    }
  }

  /**
   * Evicts a client's oldest stream when it reaches the limit, preferring streams without a
   * transaction. The limit is per client, so a client that leaks streams only affects itself.
   */
  #makeRoom(client: string): void {
    const own = [...this.#waiting].filter(([, { owner }]) => owner.client === client);
    if (own.length < MAX_STREAMS_PER_CLIENT) return;
    const oldest = own.find(([, { stream }]) => !stream.isInTransaction) ?? own[0];
    if (oldest !== undefined) this.#close(oldest[0]);
  }

  #close(baton: string): void {
    this.#waiting.get(baton)?.stream.close();
    this.#waiting.delete(baton);
  }

  #foreignBaton(issuer: string | undefined): QuorateError {
    const code = "BATON_INVALID";
    if (issuer === undefined) {
      const hint = "send the baton from the previous response, or null to start a new stream";
      return new QuorateError({
        code,
        message: "this baton wasn't issued by any node",
        hint,
        outcome: "none",
      });
    }
    return new QuorateError({
      code,
      message:
        `the stream is on node "${issuer}", but the request was ` +
        `sent to node "${this.#nodeId}"`,
      hint:
        "enable sticky sessions on the load balancer, so that all requests in a transaction go " +
        "to the same node",
      outcome: "none",
    });
  }
}

function isSame(one: Owner, other: Owner): boolean {
  const isSameSender = one.client === other.client && one.userId === other.userId;
  return isSameSender && one.mayWrite === other.mayWrite;
}

/**
 * Uses the same error for every cause, so that it doesn't reveal whether another caller's baton is
 * valid.
 */
function streamExpired(): QuorateError {
  return new QuorateError({
    code: "STREAM_EXPIRED",
    message: "the stream has expired, or its baton was already used or belongs to another caller",
    hint: `start a new stream, and don't leave a transaction idle for ${IDLE_LIMIT_MS} ms or more`,
    outcome: "none",
  });
}
