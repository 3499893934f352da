// `QUORATE_STANDBY`: the program runs on one node, the *active* one. The others hold its data.
//
// 1. The node that holds a lock is active. Raft's leader requests a free lock first, because its
//    writes are the fastest. The leadership alone would end the program at each election.
// 2. Before the program reads, its node commits the lock's fencing token. The leader then rejects
//    the writes of all earlier programs: engine/fence.ts of @quorate/sqlite.
// 3. A node holds the lock only once, and restarts when that lock ends. Otherwise a waiting write
//    of the old program could get the next token. The program then exits: ../activation.ts.

import { type Clock, codeOf, isQuorateError, messageOf } from "@quorate/contracts";
import type { Lock, Locks } from "@quorate/locks";
import type { Database } from "@quorate/sqlite";

type Parts = {
  readonly database: Database;
  readonly locks: Locks;
  readonly print: (line: string) => void;
  /** Rule 3. */
  readonly onLockEnded: () => void;
};

const LOCK_NAME = "better-sqlite3/active";
const POLL_MS = 200;
/** After this time, any voter requests a free lock. The leader may run no program. */
const LEADER_FIRST_MS = 3000;
/** A full or slow disk also moves the leadership, and would move it again at once. */
const TRANSFER_EVERY_MS = 60_000;

export class Standby {
  /** Rule 1. Resolves when this node holds the lock. */
  readonly locked: Promise<Lock>;
  /** Rule 2. It waits for the database, which the first program of a cluster has yet to create. */
  readonly fenced: Promise<void>;
  lock: Lock | undefined;
  readonly #parts: Parts;
  readonly #clock: Clock;
  #freeSinceMs: number | undefined;
  #printedId: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#clock = parts.database.router.clock;
    this.locked = this.#waitForLock();
    this.fenced = this.locked.then((lock) => this.#becomeActive(lock));
  }

  /** Looks at the time, because after a pause a statement may run before the lock's timer. */
  get hasLockEnded(): boolean {
    return this.lock?.signal.aborted === true;
  }

  async #waitForLock(): Promise<Lock> {
    for (;;) {
      try {
        this.lock = await this.#tryToLock();
        if (this.lock !== undefined) return this.lock;
      } catch (error) {
        // The node reports a missing leader itself.
        if (!this.#isTemporary(error)) throw error;
        this.#showActive(undefined);
      }
      await this.#pause();
    }
  }

  async #tryToLock(): Promise<Lock | undefined> {
    const { database, locks } = this.#parts;
    // A read comes first, because each `tryAcquire` would be a write, and an upload to the archive.
    const held = await locks.inspect(LOCK_NAME);
    const { id, role, configuration } = database.node.raft.currentStatus();
    // The lock may still name this node after its crash, or a node from before a restore.
    const members = [...configuration.voters, ...configuration.learners];
    this.#showActive(members.find((member) => member === held?.owner && member !== id));
    if (held !== undefined) {
      this.#freeSinceMs = undefined;
      return undefined;
    }
    this.#freeSinceMs ??= this.#clock.now();
    const isOverdue = this.#clock.now() - this.#freeSinceMs >= LEADER_FIRST_MS;
    const mayRequest = role === "leader" || (isOverdue && configuration.voters.includes(id));
    return mayRequest ? locks.tryAcquire(LOCK_NAME) : undefined;
  }

  async #becomeActive({ token, signal }: Lock): Promise<void> {
    const { database, print, onLockEnded } = this.#parts;
    signal.addEventListener("abort", () => {
      const isLost = codeOf(signal.reason) === "QUORATE_LOCK_LOST";
      if (isLost) print(`quorate: this node is no longer active: ${messageOf(signal.reason)}`);
      this.#showActive(undefined);
      onLockEnded();
    });
    this.#showActive(database.node.id);
    const untilLockEnds = { timeoutMs: Infinity, signal };
    await database.ready(untilLockEnds);
    await database.router.link.fence(token, untilLockEnds);
    void this.#keepLeadership();
  }

  /** Each statement of a transaction at a follower would need a round trip. */
  async #keepLeadership(): Promise<void> {
    const { raft } = this.#parts.database.node;
    let nextTransferMs = -Infinity;
    while (!this.hasLockEnded) {
      const { id, leaderId = id } = raft.currentStatus();
      if (leaderId !== id && this.#clock.now() >= nextTransferMs) {
        nextTransferMs = this.#clock.now() + TRANSFER_EVERY_MS;
        // The program also works at a follower.
        await raft.transferLeadership(id).catch(() => {});
      }
      await this.#pause();
    }
  }

  #showActive(id: string | undefined): void {
    const { engine, node } = this.#parts.database;
    engine.monitor.activeNodeId = id;
    if (id === undefined || id === this.#printedId) return;
    this.#printedId = id;
    const own = id === node.id ? "so the program runs here" : "and this node waits as a standby";
    this.#parts.print(`quorate: ${node.monitor.names.of(id)} is active, ${own}`);
  }

  #isTemporary(error: unknown): boolean {
    if (this.#parts.database.signal.aborted || !isQuorateError(error)) return false;
    return error.retryable || error.outcome === "unknown";
  }

  #pause(): Promise<void> {
    return new Promise(
      (resolve) => void this.#clock.schedule(this.#clock.now() + POLL_MS, resolve),
    );
  }
}
