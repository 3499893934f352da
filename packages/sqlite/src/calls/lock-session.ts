// The caller's side of one use of the write lock. Its first request takes the lock, and its last
// request releases it. See engine/requests.ts.

import { codeOf, isQuorateError, messageOf, type QuorateError } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import { aborted, copyError } from "@quorate/contracts/internal";
import type { RequestType, Step, Ticket } from "../engine/requests.ts";
import { transactionLost } from "../sql/errors.ts";
import type { LeaderLink, SendOptions } from "./leader-link.ts";

const nothing = new Uint8Array(0);

/** Await each call of a method before the next one. */
export class LockSession {
  /** See `Step.version`. */
  version: string | undefined;
  readonly #link: LeaderLink;
  readonly #id: string;
  #token = 0;
  #step = 0;
  #failure: QuorateError | undefined;

  constructor(link: LeaderLink, id: string) {
    this.#link = link;
    this.#id = id;
  }

  /** True once a request was sent. */
  get hasBegun(): boolean {
    return this.#step > 0;
  }

  /** Takes the lock. Other methods do that too. */
  async begin(options: SendOptions): Promise<void> {
    await this.#sendStep("upload", nothing, options);
  }

  /** Runs statements in the open transaction. Resolves with the bytes of their completion. */
  async execute(payload: Uint8Array, options: SendOptions): Promise<Uint8Array> {
    const lastChunk = await this.#upload(payload, options);
    let step = await this.#sendStep("execute", lastChunk, options);
    if (!step.hasMore) return step.bytes;
    const chunks = [step.bytes];
    while (step.hasMore) {
      step = await this.#sendStep("download", nothing, options);
      chunks.push(step.bytes);
    }
    return concatBytes(chunks);
  }

  /** Sends a request that is logged. Resolves with its result when it is committed. */
  async send(type: RequestType, payload: Uint8Array, options: SendOptions): Promise<unknown> {
    const lastChunk = await this.#upload(payload, options);
    if (this.#failure !== undefined) throw this.#failure;
    try {
      return await this.#link.send({ type, ticket: this.#ticket(), payload: lastChunk }, options);
    } catch (error) {
      this.#releaseLock();
      throw error;
    }
  }

  /** Releases the lock. Later requests reject with `QUORATE_ABORTED`. */
  abort(reason: unknown): void {
    if (!this.hasBegun || this.#failure !== undefined) return;
    this.#failure = aborted(reason, "none");
    this.#releaseLock();
  }

  /** Sends all chunks of a payload except the last, and resolves with that chunk. */
  async #upload(payload: Uint8Array, options: SendOptions): Promise<Uint8Array> {
    const { chunkBytes } = this.#link;
    let rest = payload;
    while (rest.length > chunkBytes) {
      await this.#sendStep("upload", rest.subarray(0, chunkBytes), options);
      rest = rest.subarray(chunkBytes);
    }
    return rest;
  }

  /** A failure ends the session, because the statement may or may not have run. */
  async #sendStep(type: RequestType, payload: Uint8Array, options: SendOptions): Promise<Step> {
    if (this.#failure !== undefined) throw this.#failure;
    const request = { type, ticket: this.#ticket(), payload };
    this.#step += 1;
    try {
      // The engine responds to every provisional request with a `Step`.
      const step = (await this.#link.send(request, options)) as Step;
      this.#token = step.token;
      this.version = step.version ?? undefined;
      return step;
    } catch (error) {
      this.#failure = failedStatement(error, request.ticket, this.#link.node.signal);
      this.#releaseLock();
      throw this.#failure;
    }
  }

  /** If this request fails too, the leader ends the idle transaction by itself. */
  #releaseLock(): void {
    const request = { type: "rollback", ticket: this.#ticket(), payload: nothing } as const;
    this.#link.send(request, {}).catch(() => {});
  }

  #ticket(): Ticket {
    const { chunkBytes } = this.#link;
    return { id: this.#id, token: this.#token, step: this.#step, chunkBytes };
  }
}

function withoutEffect(cause: QuorateError): QuorateError {
  if (cause.outcome === "none") return cause;
  const hint = "the transaction has no effect; check that a majority runs, or raise timeoutMs";
  return copyError(cause, { outcome: "none", hint, cause });
}

/** The transaction can no longer commit, so the outcome is `none` whatever the cause says. */
function failedStatement(cause: unknown, { step }: Ticket, ending: AbortSignal): QuorateError {
  if (isQuorateError(cause) && cause.code === "QUORATE_TRANSACTION_LOST") return cause;
  // Callers retry a lost transaction. That is useless after their abort, or on a stopped node.
  // It is harmful if a statement has cost a leader.
  const isPoison = codeOf(cause) === "QUORATE_POISON_COMMAND";
  const isFinal = ending.aborted || isPoison || codeOf(cause) === "QUORATE_ABORTED";
  if (isFinal && isQuorateError(cause)) {
    return copyError(cause, { outcome: "none", retryable: false, cause });
  }
  // The node has retried the first request for its whole timeout, whether it has waited for a
  // leader, for a majority or for the lock. Each retry of the caller would wait that long again.
  if (step === 0 && isQuorateError(cause)) return withoutEffect(cause);
  return transactionLost(`a request to the leader has failed: ${messageOf(cause)}`, cause);
}
