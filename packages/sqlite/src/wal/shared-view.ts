// Uses shared memory to let another thread in this process safely read the node's database files.
//
// SQLite shares one WAL index between all threads, and its header often includes uncommitted
// writes. However, SQLite only looks at the header when a read transaction begins. The node
// therefore publishes the committed header and leaves it unchanged while the reader thread begins a
// transaction, which the reader then keeps open:
//
//   IDLE ──offer──▶ OFFERED ──begin──▶ BEGINNING ──▶ IDLE
//
// The node never waits for a read to finish. Instead, it *revokes* the view before changing any
// data that the view depends on, and the reader thread discards the result of any read that
// overlapped a revocation.
//
// A *cursor* is the exception, because its first rows have already been used and can't be
// discarded. The node *recalls* it, and briefly waits for the reader thread to load the rest:
//
//   NO_CURSOR ──▶ OPEN ──schema change──▶ OUTDATED ──revoke──▶ RECALLED ──▶ RETURNED ──▶ NO_CURSOR

const PHASE = 0;
const READ = 1;
/** The word that records when the last read ended, as the low 32 bits of `uptimeMs`. */
const LAST_READ_MS = 2;
const READ_COUNTER = 3;
const CURSOR = 4;
const WORD_COUNT = 5;

const IDLE = 0;
const OFFERED = 1;
const BEGINNING = 2;

const NO_READ = 0;
const VALID_READ = 1;
const REVOKED_READ = 2;

const NO_CURSOR = 0;
const OPEN = 1;
const OUTDATED = 2;
const RECALLED = 3;
const RETURNED = 4;

/**
 * How long to wait for an offer to be accepted. The reader thread is already blocked waiting for
 * it, so it only needs time to wake up.
 */
const OFFERED_LIMIT_MS = 5;
/**
 * How long to wait for the reader thread to begin its transaction, which may involve opening a
 * connection. If it takes longer, assume that it's been suspended, for example by a debugger.
 */
const BEGINNING_LIMIT_MS = 1000;
/**
 * How long to wait for a recalled cursor. The node's thread is blocked meanwhile, and the reader
 * thread might itself be waiting for the node, for example through a child process.
 */
const RECALL_LIMIT_MS = 3000;

export class SharedView {
  readonly words: Int32Array;
  readonly #revocations: Int32Array;

  /**
   * `revocations` is a shared counter that outlives the node. It must also be incremented if the
   * node crashes.
   */
  constructor(revocations: Int32Array, words: Int32Array = newWords()) {
    this.#revocations = revocations;
    this.words = words;
  }

  /**
   * True while a valid read or cursor is in progress. Revoked ones don't count, because they may
   * never finish and must not cause the WAL to grow indefinitely.
   */
  get isReading(): boolean {
    const cursor = Atomics.load(this.words, CURSOR);
    return cursor === OPEN || cursor === OUTDATED || Atomics.load(this.words, READ) === VALID_READ;
  }

  /** The time since the last read ended, or 0 if a read is in progress. */
  get idleMs(): number {
    if (Atomics.load(this.words, READ) !== NO_READ) return 0;
    return (uptimeMs() - Atomics.load(this.words, LAST_READ_MS)) >>> 0;
  }

  /**
   * A single word that's incremented when a read starts and again when it ends, so that another
   * thread can notice a read that never ends.
   */
  get readCounter(): Int32Array {
    return this.words.subarray(READ_COUNTER, READ_COUNTER + 1);
  }

  // Methods called on the node's thread

  /**
   * Invites the reader thread to begin a transaction. The WAL index must already contain the
   * committed header.
   */
  offer(): void {
    Atomics.store(this.words, PHASE, OFFERED);
  }

  /**
   * Blocks until any pending offer has been accepted, or withdraws the offer if that takes too
   * long. Must be called before anything that could change the header.
   */
  settleOffer(): void {
    if (Atomics.load(this.words, PHASE) === IDLE) return;
    Atomics.wait(this.words, PHASE, OFFERED, OFFERED_LIMIT_MS);
    if (Atomics.compareExchange(this.words, PHASE, OFFERED, IDLE) !== BEGINNING) return;
    if (Atomics.wait(this.words, PHASE, BEGINNING, BEGINNING_LIMIT_MS) !== "timed-out") return;
    // Revoke the view, because the reader thread could still begin its transaction later and see an
    // uncommitted header.
    Atomics.store(this.words, PHASE, IDLE);
    this.revokeNow();
  }

  /** Revokes the view, unless a cursor is open. In that case, the view ends with the cursor. */
  outdate(): void {
    const cursor = Atomics.compareExchange(this.words, CURSOR, OPEN, OUTDATED);
    if (cursor !== OPEN && cursor !== OUTDATED) this.revoke();
  }

  /** Gives an open cursor time to load its remaining rows, and then revokes the view. */
  revoke(): void {
    this.settleOffer();
    // Store this even if there's no cursor, so that none can open until the view is revoked.
    if (Atomics.exchange(this.words, CURSOR, RECALLED) !== NO_CURSOR) {
      Atomics.wait(this.words, CURSOR, RECALLED, RECALL_LIMIT_MS);
    }
    this.revokeNow();
  }

  revokeNow(): void {
    this.settleOffer();
    Atomics.compareExchange(this.words, READ, VALID_READ, REVOKED_READ);
    Atomics.add(this.#revocations, 0, 1);
    Atomics.store(this.words, CURSOR, NO_CURSOR);
    Atomics.notify(this.#revocations, 0);
  }

  // Methods called on the reader thread

  /**
   * Accepts the offer and calls `begin` while the node keeps the header unchanged. Returns false if
   * the offer was withdrawn.
   */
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
    Atomics.or(this.words, READ_COUNTER, 1);
  }

  /** Returns false if the view is being revoked. */
  beginCursor(): boolean {
    return Atomics.compareExchange(this.words, CURSOR, NO_CURSOR, OPEN) === NO_CURSOR;
  }

  /** True while the node is waiting for `endCursor`. */
  get isRecalled(): boolean {
    return Atomics.load(this.words, CURSOR) === RECALLED;
  }

  /** Returns true if the view can still be used. */
  endCursor(): boolean {
    if (Atomics.compareExchange(this.words, CURSOR, OPEN, NO_CURSOR) === OPEN) return true;
    Atomics.compareExchange(this.words, CURSOR, OUTDATED, NO_CURSOR);
    Atomics.compareExchange(this.words, CURSOR, RECALLED, RETURNED);
    Atomics.notify(this.words, CURSOR);
    return false;
  }

  endRead(): void {
    // Round up to an even number, even if a stack overflow prevented `beginRead` from running.
    Atomics.store(this.words, READ_COUNTER, (Atomics.load(this.words, READ_COUNTER) | 1) + 1);
    Atomics.store(this.words, LAST_READ_MS, uptimeMs());
    Atomics.store(this.words, READ, NO_READ);
  }
}

function newWords(): Int32Array {
  const words = new Int32Array(new SharedArrayBuffer(WORD_COUNT * Int32Array.BYTES_PER_ELEMENT));
  words[LAST_READ_MS] = uptimeMs();
  return words;
}

/** Returns a monotonic timestamp that's consistent across threads. */
function uptimeMs(): number {
  return Math.floor(process.uptime() * 1000);
}
