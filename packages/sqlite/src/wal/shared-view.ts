// The shared memory through which another thread of this process reads the node's files.
//
// SQLite gives all threads one WAL index, whose header often shows writes that are not committed.
// SQLite looks at that header only when a read transaction begins. So the other thread begins one
// while the node shows the committed header and holds still, and keeps it open:
//
//   IDLE ──offer──▶ OFFERED ──begin──▶ BEGINNING ──▶ IDLE
//
// The node never waits for a read. It *revokes* the view before it changes a byte that the view
// needs, and the other thread discards the result of every read that a revocation has overtaken.

const PHASE = 0;
const READ = 1;
/** The low 32 bits of `uptimeMs`. */
const LAST_READ_MS = 2;
const WORD_COUNT = 3;

const IDLE = 0;
const OFFERED = 1;
const BEGINNING = 2;

const NO_READ = 0;
const VALID_READ = 1;
const REVOKED_READ = 2;

/** The other thread is blocked for the offer, so it needs only the time to wake. */
const OFFERED_LIMIT_MS = 5;
/** It may have to open a connection. One that takes longer was stopped, as by a debugger. */
const BEGINNING_LIMIT_MS = 1000;

export class SharedView {
  readonly words: Int32Array;
  readonly #revocations: Int32Array;

  /** `revocations` is a counter that outlives the node. Raise it after a crash of the node too. */
  constructor(revocations: Int32Array, words: Int32Array = newWords()) {
    this.#revocations = revocations;
    this.words = words;
  }

  /** False for a read that was revoked. It may never end, and must not keep the WAL growing. */
  get isReading(): boolean {
    return Atomics.load(this.words, READ) === VALID_READ;
  }

  /** The time since the end of the last read, or 0 during a read. */
  get idleMs(): number {
    if (Atomics.load(this.words, READ) !== NO_READ) return 0;
    return (uptimeMs() - Atomics.load(this.words, LAST_READ_MS)) >>> 0;
  }

  // The node's thread

  /** The index must show the committed header. */
  offer(): void {
    Atomics.store(this.words, PHASE, OFFERED);
  }

  /** Call it before the header may change. Blocks until the offer is taken, or withdraws it. */
  settleOffer(): void {
    if (Atomics.load(this.words, PHASE) === IDLE) return;
    Atomics.wait(this.words, PHASE, OFFERED, OFFERED_LIMIT_MS);
    if (Atomics.compareExchange(this.words, PHASE, OFFERED, IDLE) !== BEGINNING) return;
    if (Atomics.wait(this.words, PHASE, BEGINNING, BEGINNING_LIMIT_MS) !== "timed-out") return;
    // That thread may still begin, and would then see any header.
    Atomics.store(this.words, PHASE, IDLE);
    this.revoke();
  }

  revoke(): void {
    this.settleOffer();
    Atomics.compareExchange(this.words, READ, VALID_READ, REVOKED_READ);
    Atomics.add(this.#revocations, 0, 1);
    Atomics.notify(this.#revocations, 0);
  }

  // The other thread

  /** Calls `begin` while the node holds still. Returns false if the offer was withdrawn. */
  takeOffer(begin: () => void): boolean {
    if (Atomics.compareExchange(this.words, PHASE, OFFERED, BEGINNING) !== OFFERED) return false;
    try {
      begin();
      return true;
    } finally {
      Atomics.store(this.words, PHASE, IDLE);
      Atomics.notify(this.words, PHASE);
    }
  }

  beginRead(): void {
    Atomics.store(this.words, READ, VALID_READ);
  }

  endRead(): void {
    Atomics.store(this.words, LAST_READ_MS, uptimeMs());
    Atomics.store(this.words, READ, NO_READ);
  }
}

function newWords(): Int32Array {
  const words = new Int32Array(new SharedArrayBuffer(WORD_COUNT * Int32Array.BYTES_PER_ELEMENT));
  words[LAST_READ_MS] = uptimeMs();
  return words;
}

/** A monotonic time that is the same in all threads. */
function uptimeMs(): number {
  return Math.floor(process.uptime() * 1000);
}
