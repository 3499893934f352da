// A small engine for tests of the call layer. Its state is a list of bytes.

import type { Engine, EngineRun } from "@quorate/state";
import { encodeCompletion } from "@quorate/state/protocol";

/** A provisional call that takes the lock. The lock blocks all calls except the next two. */
export const LOCK = 200;
/** A provisional call whose result has `peekBytes` bytes. */
export const PEEK = 201;
export const UNLOCK = 202;

/**
 * Each other call appends its request. A request of several bytes is large: each batch carries one
 * of them, and the last publishes all. The engine applies effects asynchronously.
 */
export class Tape implements Engine {
  readonly canBeInterrupted = true;
  readonly nextDueMs = Infinity;
  committed: number[] = [];
  /** The first byte of each call that has run. */
  readonly runs: number[] = [];
  isLocked = false;
  peekBytes = 1;
  /** The number of further calls of `seal` that reject the pending writes. */
  rejections = 0;
  #sealed: number[][] = [];
  #open: number[] = [];
  #large: readonly number[] = [];
  #partsLeft = 0;

  get unsealedBytes(): number {
    return this.#open.length;
  }

  get hash(): string {
    return this.committed.join();
  }

  get hasBacklog(): boolean {
    return this.#partsLeft > 1;
  }

  isBlocked([first]: Uint8Array): boolean {
    return this.#partsLeft > 0 || (this.isLocked && first !== PEEK && first !== UNLOCK);
  }

  run(request: Uint8Array): EngineRun {
    const [first = 0] = request;
    this.runs.push(first);
    if (first === PEEK) return { ...returning("x".repeat(this.peekBytes)), isProvisional: true };
    this.isLocked = first === LOCK;
    if (first === LOCK) return { ...returning(null), isProvisional: true };
    if (request.length > 1) {
      this.#large = [...request];
      this.#partsLeft = request.length;
    } else if (first !== UNLOCK) {
      this.#open.push(first);
    }
    return { ...returning(null), revisions: 1 };
  }

  runDue = (): number => 0;
  runRestore = (): number => 0;
  read = (): unknown => this.committed;

  seal(): Uint8Array | undefined {
    if (this.rejections > 0) {
      this.rejections -= 1;
      return undefined;
    }
    const effects = [...this.#open, ...(this.#partsLeft === 1 ? this.#large : [])];
    this.#partsLeft = Math.max(0, this.#partsLeft - 1);
    this.#sealed.push(effects);
    this.#open = [];
    return Uint8Array.from(effects);
  }

  confirm(): void {
    this.committed.push(...(this.#sealed.shift() ?? []));
  }

  undo(): void {
    this.#sealed = [];
    this.#open = [];
    this.#partsLeft = 0;
    this.isLocked = false;
  }

  async apply(effects: Uint8Array): Promise<void> {
    await Promise.resolve();
    this.committed.push(...effects);
  }

  snapshot(): Iterable<Uint8Array> {
    return this.committed.map((byte) => Uint8Array.of(byte));
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.committed = [];
    for await (const chunk of chunks) this.committed.push(...chunk);
  }
}

function returning(value: string | null): EngineRun {
  return { completion: encodeCompletion({ type: "ok", value }), revisions: 0 };
}
