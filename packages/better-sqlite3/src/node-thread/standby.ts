// Implements `QUORATE_STANDBY`, where the application only runs on the *active* node and the other
// nodes just replicate its data.
//
// 1. The active node is whichever one holds the standby lock. The Raft leader gets the first chance
//    to take it, because writes are fastest on the leader. We don't use leadership itself, since
//    every election would then terminate the application.
// 2. Before the application reads anything, its node commits the lock's fencing token. From then
//    on, the leader rejects writes from all earlier instances (see engine/fence.ts in
//    @quorate/sqlite).
// 3. A node only holds the lock once, and restarts when it loses it. Otherwise a pending write from
//    the old instance could pick up the next token. The application then exits (see
//    ../activation.ts).

import { type Clock, codeOf, isQuorateError, messageOf } from "@quorate/contracts";
import type { Lock, Locks } from "@quorate/locks";
import type { Database } from "@quorate/sqlite";

type Parts = {
  readonly database: Database;
  readonly locks: Locks;
  readonly print: (line: string) => void;
  /** Called when the node no longer holds the lock and has to restart (rule 3). */
  readonly onLockEnded: () => void;
};

const LOCK_NAME = "better-sqlite3/active";
const POLL_MS = 200;
/**
 * Once the lock has been free for this long, any voter can take it, because the leader might not be
 * running the application.
 */
const LEADER_FIRST_MS = 3000;
/**
 * Limits how often we take leadership back. A leader with a full or slow disk hands leadership
 * away, so retrying immediately would make it flap.
 */
const TRANSFER_EVERY_MS = 60_000;

export class Standby {
  /** Resolves when this node holds the lock (rule 1). */
  readonly locked: Promise<Lock>;
  /**
   * Resolves when the fencing token is committed (rule 2). This needs the database to exist, so in
   * a new cluster it waits for the application to create it.
   */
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

  /**
   * True if the lock has been lost. This checks the clock, because after a process pause a
   * statement could run before the lock's expiry timer fires.
   */
  get hasLockEnded(): boolean {
    return this.lock?.signal.aborted === true;
  }

  async #waitForLock(): Promise<Lock> {
    for (;;) {
      try {
        this.lock = await this.#tryToLock();
        if (this.lock !== undefined) return this.lock;
      } catch (error) {
        // Retry temporary errors silently, since the node already reports when there's no leader.
        if (!this.#isTemporary(error)) throw error;
        this.#showActive(undefined);
      }
      await this.#pause();
    }
  }

  async #tryToLock(): Promise<Lock | undefined> {
    const { database, locks } = this.#parts;
    // Inspect the lock before trying to take it, because every `tryAcquire` is a write that would
    // also be uploaded to the archive.
    const held = await locks.inspect(LOCK_NAME);
    const { id, role, configuration } = database.node.raft.currentStatus();
    // Only report the owner if it's another current member. The lock may still name this node after
    // a crash, or a node that existed before a restore.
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

  /**
   * Keeps leadership on the active node. On a follower, every statement in a transaction would need
   * a round trip to the leader.
   */
  async #keepLeadership(): Promise<void> {
    const { raft } = this.#parts.database.node;
    let nextTransferMs = -Infinity;
    while (!this.hasLockEnded) {
      const { id, leaderId = id } = raft.currentStatus();
      if (leaderId !== id && this.#clock.now() >= nextTransferMs) {
        nextTransferMs = this.#clock.now() + TRANSFER_EVERY_MS;
        // A failed transfer is harmless, because the application still works on a follower.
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
    const own =
      id === node.id ? "so the application runs here" : "so this node is waiting as a standby";
    this.#parts.print(`quorate: node "${node.monitor.names.of(id)}" is active, ${own}`);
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
