// Keeps the streams that have a transaction or stored SQL between their HTTP requests. Each
// response carries a new random baton, and the next request exchanges that baton for the stream. So
// no two requests use a stream at once. For other streams, see portable-batons.ts.
//
// Only a stream with a transaction expires. It is closed during a later request, and needs no
// timer. The leader ends an idle transaction by itself.

import { randomBytes } from "node:crypto";
import { QuorateError } from "@quorate/contracts";
import type { Owner, Stream } from "./stream.ts";

type Waiting = { readonly stream: Stream; readonly owner: Owner; readonly expiresMs: number };

const IDLE_LIMIT_MS = 10_000;
const MAX_STREAMS_PER_CLIENT = 128;

export class Batons {
  readonly #nodeId: string;
  /** Oldest first. */
  readonly #waiting = new Map<string, Waiting>();

  constructor(nodeId: string) {
    this.#nodeId = nodeId;
  }

  /** Returns the baton with which the stream can be continued once. */
  keep(stream: Stream, owner: Owner, nowMs: number): string {
    this.#makeRoom(owner.client);
    const baton = `${randomBytes(32).toString("base64url")}@${this.#nodeId}`;
    const expiresMs = stream.isInTransaction ? nowMs + IDLE_LIMIT_MS : Infinity;
    this.#waiting.set(baton, { stream, owner, expiresMs });
    return baton;
  }

  /** Throws `BATON_INVALID` or `STREAM_EXPIRED`, the codes on which clients of Hrana act. */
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

  /** A client that never closes its streams displaces only its own, and its transactions last. */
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
      const hint = "send the baton of the previous response, or null for a new stream";
      return new QuorateError({
        code,
        message: "no node has issued this baton",
        hint,
        outcome: "none",
      });
    }
    return new QuorateError({
      code,
      message: `the stream is at the node ${issuer}, but the request reached ${this.#nodeId}`,
      hint: "send all requests of a transaction to one node: make the load balancer sticky",
      outcome: "none",
    });
  }
}

function isSame(one: Owner, other: Owner): boolean {
  const isSameSender = one.client === other.client && one.userId === other.userId;
  return isSameSender && one.mayWrite === other.mayWrite;
}

/** The same error for every cause, so that it does not confirm the baton of another caller. */
function streamExpired(): QuorateError {
  return new QuorateError({
    code: "STREAM_EXPIRED",
    message: "the stream has expired, or its baton was already used or belongs to another caller",
    hint: `begin a new stream, and pause for less than ${IDLE_LIMIT_MS} ms in a transaction`,
    outcome: "none",
  });
}
