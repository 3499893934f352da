// Executes the requests defined in requests.ts on the leader, enforcing the write lock.

import { QuorateError, type Random } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import type { EngineRun } from "@quorate/state";
import type { ReplicatedPages } from "../replication/replicated-pages.ts";
import type { Hooks } from "../sql/connection.ts";
import { alreadyRolledBack, sqlErrorOf, transactionLost } from "../sql/errors.ts";
import type { Result } from "../sql/statement.ts";
import { checkFence, raiseFence } from "./fence.ts";
import { create, importPages } from "./importer.ts";
import { ok, failed } from "./completions.ts";
import { decodePayload, type SqlRequest, type Step, type Ticket } from "./requests.ts";
import { Sequences } from "./sequences.ts";
import { type Holder, IDLE_LIMIT_OF_IMPORT_MS, type Loss, WriteLock } from "./write-lock.ts";
import { type Admit, Writer } from "./writer.ts";

export type RunnerSettings = Hooks & {
  readonly admit: Admit;
  readonly random: Random;
  /**
   * The size limit for the results of a `write`. Results are stored in the log and kept in memory
   * on every node.
   */
  readonly maxResultBytes: number;
  /**
   * Called with the error code of each failed request, since the error may mean that SQLite hit a
   * corrupted page.
   */
  readonly onSqlError: (code: string) => void;
};

// These callbacks are shared because the lock remembers why thousands of past transactions ended.
// Allocating a closure for each would double the memory used.
const endedByCaller: Loss = () => transactionLost("the caller ended it");
const undone: Loss = () => transactionLost("the leader discarded its uncommitted writes");

export class RequestRunner {
  readonly lock: WriteLock;
  readonly #pages: ReplicatedPages;
  readonly #writer: Writer;
  readonly #sequences = new Sequences();
  readonly #maxResultBytes: number;
  readonly #onSqlError: RunnerSettings["onSqlError"];

  constructor(pages: ReplicatedPages, settings: RunnerSettings) {
    const { random, maxResultBytes, onSqlError } = settings;
    this.#onSqlError = onSqlError;
    this.lock = new WriteLock(random);
    this.#pages = pages;
    this.#writer = new Writer(pages, settings, settings.admit);
    this.#maxResultBytes = maxResultBytes;
  }

  /**
   * Runs a request. If the request needs to acquire the write lock, the caller must ensure that the
   * lock is free.
   */
  run(request: SqlRequest, elapsedMs: number): EngineRun {
    const { type, ticket } = request;
    const isProvisional = type === "upload" || type === "execute" || type === "download";
    try {
      checkFence(this.#pages, request);
      const completion =
        isProvisional && ticket !== undefined
          ? this.#runStep(request, ticket, this.lock.use(ticket, elapsedMs))
          : this.#runLogged(request, elapsedMs);
      return { completion, revisions: 0, isProvisional };
    } catch (error) {
      return { completion: this.#failed(error), revisions: 0, isProvisional };
    }
  }

  /** Revokes the write lock and rolls back the holder's transaction. */
  abort(loss: Loss): void {
    const { holder } = this.lock;
    if (holder !== undefined) this.#release(holder.id, loss);
  }

  /**
   * Stops using the pending version and closes the write connection. The next request opens a new
   * one.
   */
  reset(reason = "the leader changed"): void {
    this.#writer.close();
    this.#sequences.clear();
    this.abort(() => transactionLost(reason));
  }

  /** Runs a provisional request at most once. Duplicates get the cached response. */
  #runStep(request: SqlRequest, ticket: Ticket, holder: Holder): Uint8Array {
    const { step } = ticket;
    if (holder.last !== undefined && step <= holder.last.step) return holder.last.completion;
    if (request.type === "upload") holder.uploaded.push(request.payload);
    if (request.type === "execute") holder.undelivered = this.#execute(request, holder);
    const completion = ok(nextChunk(holder, ticket.chunkBytes));
    holder.last = { step, completion };
    return completion;
  }

  /**
   * Runs statements and returns their encoded results or error. The transaction can continue after
   * a statement fails.
   */
  #execute(request: SqlRequest, holder: Holder): Uint8Array {
    const statements = decodePayload("execute", payloadOf(request, holder));
    // The transaction has been rolled back, so running the statement now would autocommit it.
    if (holder.transaction === "aborted") return failed(alreadyRolledBack());
    try {
      if (holder.transaction === "none") {
        holder.version = this.#committedVersion();
        this.#writer.begin(statements[0]?.session);
      }
      return ok(this.#writer.execute(statements));
    } catch (error) {
      return this.#failed(error);
    } finally {
      holder.transaction = this.#writer.isInTransaction ? "open" : "aborted";
    }
  }

  #committedVersion(): string | undefined {
    const { pending, committed } = this.#pages.versions;
    const hasPending = pending.header.frameCount !== committed.header.frameCount;
    return hasPending ? undefined : committed.summary.hash;
  }

  #runLogged(request: SqlRequest, elapsedMs: number): Uint8Array {
    const { type, ticket, mark } = request;
    if (mark !== undefined && !this.#sequences.admit(mark)) return ok([]);
    if (ticket === undefined) return this.#change(request, undefined);
    try {
      return this.#change(request, this.lock.use(ticket, elapsedMs));
    } finally {
      // Unless the caller rolled back, this ticket can only be seen again if the call is rerun
      // after an undo.
      const loss = type === "rollback" ? endedByCaller : undone;
      if (type !== "import") this.#release(ticket.id, loss);
    }
  }

  #change(request: SqlRequest, holder: Holder | undefined): Uint8Array {
    const payload = payloadOf(request, holder);
    switch (request.type) {
      case "write":
        return this.#writer.write(decodePayload("write", payload), (results) =>
          this.#encode(results),
        );
      case "commit":
        if (holder?.transaction === "aborted") throw alreadyRolledBack();
        if (holder?.transaction === "open") this.#writer.commit();
        return ok(undefined);
      case "import":
        if (holder !== undefined) holder.idleLimitMs = IDLE_LIMIT_OF_IMPORT_MS;
        return ok(importPages(this.#pages, decodePayload("import", payload)));
      case "create":
        return ok(create(this.#pages, payload));
      case "fence":
        raiseFence(this.#pages, decodePayload("fence", payload));
        return ok(undefined);
      case "rollback":
      case "upload":
      case "execute":
      case "download":
        return ok(undefined);
    }
  }

  #failed(cause: unknown): Uint8Array {
    const error = sqlErrorOf(cause);
    this.#onSqlError(error.code);
    return failed(error);
  }

  #release(id: string, loss: Loss): void {
    if (this.lock.holder?.id === id) this.#writer.rollback();
    this.lock.end(id, loss);
  }

  #encode(results: readonly Result[]): Uint8Array {
    const completion = ok(results);
    const limitBytes = this.#maxResultBytes;
    if (completion.length <= limitBytes) return completion;
    throw new QuorateError({
      code: "QUORATE_TOO_LARGE",
      message: `a write returned ${completion.length} bytes of rows, but the limit is ${limitBytes}`,
      hint: "return fewer rows, or use `transaction`, which doesn't send rows through the log",
      details: { sizeBytes: completion.length, limitBytes },
    });
  }
}

/** Reassembles a request's payload by appending it to any chunks that were uploaded earlier. */
function payloadOf({ payload }: SqlRequest, holder: Holder | undefined): Uint8Array {
  const chunks = holder?.uploaded.splice(0) ?? [];
  return chunks.length === 0 ? payload : concatBytes([...chunks, payload]);
}

function nextChunk(holder: Holder, chunkBytes: number): Step {
  const bytes = holder.undelivered.subarray(0, chunkBytes);
  holder.undelivered = holder.undelivered.subarray(bytes.length);
  const { token, undelivered, version = null } = holder;
  return { token, bytes, hasMore: undelivered.length > 0, version };
}
