// Implements `QUORATE_STANDBY`, where the application only runs on the *active* node and the other
// nodes just replicate its data.
//
// 1. The database's *fence* names the active process, and the leader rejects writes from all the
//    earlier ones (see engine/fence.ts in @quorate/sqlite). Safety depends on this rule alone.
// 2. A standby claims the role once it's vacant (vacancy.ts). The Raft leader gets the first
//    chance, because writes are fastest there. We don't use leadership itself as the role, since
//    every election would then terminate the application.
// 3. The active node doesn't renew anything, so a long statement can't cost it the role. It steps
//    down when it sees a newer fence, can't find a leader or can't keep up (active-role.ts).
// 4. A node only holds the role once, and then restarts. Otherwise a pending write from the old
//    instance could pick up the next token. The application then exits (see ../activation.ts).

import { isTemporary, sleep } from "@quorate/contracts/internal";
import type { Database } from "@quorate/sqlite";
import { ActiveRole, BEHIND_MS, IS_BEHIND } from "./active-role.ts";
import { VacancyCheck } from "./vacancy.ts";

type Parts = {
  readonly database: Database;
  readonly print: (line: string) => void;
  /** Called when the node has lost the role and has to restart (rule 4). */
  readonly onLost: () => void;
  /** Returns true while the application has a call or a write transaction in progress. */
  readonly isBusy: () => boolean;
};

const POLL_MS = 200;
/**
 * Once the role has been vacant for this long, any voter can claim it, because the leader might not
 * be running the application.
 */
const LEADER_FIRST_MS = 3000;
/**
 * Keep requests short. A claim that was retried for longer could depose a node that has come back
 * in the meantime, and a release delays shutdown.
 */
const briefly = { timeoutMs: 2000 };

export class Standby {
  /** Resolves once this node has applied its own claim. The database may not exist yet. */
  readonly active: Promise<ActiveRole>;
  /** Set when `active` resolves. */
  role: ActiveRole | undefined;
  readonly #parts: Parts;
  readonly #vacancy: VacancyCheck;
  #vacantSinceMs: number | undefined;
  #lastClaim: Promise<void> | undefined;
  /** The time of this node's latest claim. Cleared once it has caught up and seen the result. */
  #claimedAtMs: number | undefined;
  #isClosing = false;
  #printedId: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#vacancy = new VacancyCheck(parts.database);
    parts.database.node.beforeClose(() => this.#release());
    this.active = this.#becomeActive();
  }

  /** The fencing token, if the fence names this process. */
  get #ownToken(): number | undefined {
    const { summary, runId } = this.#parts.database.engine;
    const { fence } = summary.catalog;
    return fence?.holder?.runId === runId ? fence.token : undefined;
  }

  async #becomeActive(): Promise<ActiveRole> {
    const { database, isBusy } = this.#parts;
    for (;;) {
      await this.#claimIfVacant().catch((error: unknown) => this.#onError(error));
      // Check the fence rather than the claim's result, because a claim can lose to another node's
      // claim, or commit after it has timed out.
      const token = this.#ownToken;
      if (token !== undefined && !this.#isClosing) {
        const onLost = (reason: string) => this.#onLost(reason);
        this.role = new ActiveRole({ database, token, isBusy, onLost });
        this.#showActive(database.node.id);
        return this.role;
      }
      await sleep(database.router.clock, POLL_MS);
    }
  }

  async #claimIfVacant(): Promise<void> {
    const { node, engine, router } = this.#parts.database;
    await node.catchUp(briefly);
    this.#claimedAtMs = undefined;
    if (this.#ownToken !== undefined) return;
    const { token = 0, holder = null } = engine.summary.catalog.fence ?? {};
    const isVacant = holder === null || (await this.#vacancy.isGone(holder));
    this.#showActive(isVacant ? undefined : holder.nodeId);
    this.#vacantSinceMs = isVacant ? (this.#vacantSinceMs ?? router.clock.now()) : undefined;
    if (!this.#mayClaim()) return;
    const claim = { token: token + 1, holder: { nodeId: node.id, runId: engine.runId } };
    this.#claimedAtMs = router.clock.now();
    this.#lastClaim = router.link.raiseFence(claim, briefly);
    await this.#lastClaim;
  }

  #mayClaim(): boolean {
    if (this.#vacantSinceMs === undefined || this.#isClosing) return false;
    const { node, router } = this.#parts.database;
    const { role, configuration, isDiskLow } = node.raft.currentStatus();
    if (isDiskLow) return false;
    const isOverdue = router.clock.now() - this.#vacantSinceMs >= LEADER_FIRST_MS;
    return role === "leader" || (isOverdue && configuration.voters.includes(node.id));
  }

  /** Retries temporary errors silently, since the node already reports when there's no leader. */
  #onError(error: unknown): void {
    if (!isTemporary(error) || this.#parts.database.signal.aborted) throw error;
    this.#showActive(undefined);
    // If our claim has committed but this node can't apply it, the other nodes will keep waiting
    // for this process until it restarts.
    const unseenMs = this.#parts.database.router.clock.now() - (this.#claimedAtMs ?? Infinity);
    if (unseenMs < BEHIND_MS) return;
    this.#claimedAtMs = undefined;
    this.#onLost(IS_BEHIND);
  }

  #onLost(reason: string): void {
    this.#parts.print(`quorate: this node is no longer active, because ${reason}`);
    this.#showActive(undefined);
    this.#parts.onLost();
  }

  /**
   * Lets a standby take over right away. Failures are harmless, because the role also becomes
   * vacant once this node restarts or goes silent.
   */
  async #release(): Promise<void> {
    this.#isClosing = true;
    this.role?.end();
    await this.#lastClaim?.catch(() => {});
    const token = this.#ownToken;
    if (token === undefined) return;
    const { link } = this.#parts.database.router;
    await link.raiseFence({ token: token + 1, holder: null }, briefly).catch(() => {});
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
}
