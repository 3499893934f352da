// The client side of a write lock session. The session's first request acquires the lock and its
// last request releases it. See engine/requests.ts for the protocol.

import { codeOf, isQuorateError, messageOf, type QuorateError } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import { aborted, copyError } from "@quorate/contracts/internal";
import type { RequestType, Step, Ticket } from "../engine/requests.ts";
import { transactionLost } from "../sql/errors.ts";
import type { LeaderLink, SendOptions } from "./leader-link.ts";

const nothing = new Uint8Array(0);

/** Not safe for concurrent use: await each method call before making the next. */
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

  /** True once the first request has been sent. */
  get hasBegun(): boolean {
    return this.#step > 0;
  }

  /** Acquires the lock explicitly. The other methods acquire it on demand. */
  async begin(options: SendOptions): Promise<void> {
    await this.#sendStep("upload", nothing, options);
  }

  /** Runs statements in the open transaction and resolves with the encoded completion. */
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

  /**
   * Sends a request that goes through the Raft log, and resolves with its result once it has
   * committed.
   */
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

  /** Releases the lock. Any further requests reject with `QUORATE_ABORTED`. */
  abort(reason: unknown): void {
    if (!this.hasBegun || this.#failure !== undefined) return;
    this.#failure = aborted(reason, "none");
    this.#releaseLock();
  }

  /**
   * Uploads all but the last chunk of a payload, and returns the last chunk for the caller to send.
   */
  async #upload(payload: Uint8Array, options: SendOptions): Promise<Uint8Array> {
    const { chunkBytes } = this.#link;
    let rest = payload;
    while (rest.length > chunkBytes) {
      await this.#sendStep("upload", rest.subarray(0, chunkBytes), options);
      rest = rest.subarray(chunkBytes);
    }
    return rest;
  }

  /**
   * Sends a provisional request. Any failure ends the session, because we can't tell whether the
   * statement ran.
   */
  async #sendStep(type: RequestType, payload: Uint8Array, options: SendOptions): Promise<Step> {
    if (this.#failure !== undefined) throw this.#failure;
    const request = { type, ticket: this.#ticket(), payload };
    this.#step += 1;
    try {
      // The cast is safe because the engine answers every provisional request with a `Step`.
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

  /**
   * Releases the lock on a best-effort basis. If this request fails too, the leader will roll back
   * the idle transaction once another write needs the lock.
   */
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
  const hint =
    "the transaction had no effect; check that a majority of the nodes are running, or " +
    "increase `timeoutMs`";
  return copyError(cause, { outcome: "none", hint, cause });
}

/**
 * Builds the error for a failed statement. The transaction can no longer commit, so the outcome is
 * `none` regardless of the cause's outcome.
 */
function failedStatement(cause: unknown, { step }: Ticket, ending: AbortSignal): QuorateError {
  if (isQuorateError(cause) && cause.code === "QUORATE_TRANSACTION_LOST") return cause;
  // Don't report these errors as a lost transaction, which callers would retry. Retrying is
  // pointless if the caller aborted or the node has stopped, and harmful if the statement has
  // already brought down a leader.
  const isPoison = codeOf(cause) === "QUORATE_POISON_COMMAND";
  const isFinal = ending.aborted || isPoison || codeOf(cause) === "QUORATE_ABORTED";
  if (isFinal && isQuorateError(cause)) {
    return copyError(cause, { outcome: "none", retryable: false, cause });
  }
  // The node has already retried the first request for the full timeout while waiting for a leader,
  // a quorum or the lock. If the caller retried too, every attempt would wait that long again.
  if (step === 0 && isQuorateError(cause)) return withoutEffect(cause);
  return transactionLost(`a request to the leader failed: ${messageOf(cause)}`, cause);
}
