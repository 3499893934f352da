// Shuts processes down gracefully, and checks that `close()` resolves within its timeout.

import type { SimulatedNode } from "../builds/build.ts";
import type { Report } from "../checkers/inspector.ts";
import type { ActionOf } from "../faults/action.ts";
import type { World } from "../world/world.ts";
import type { Boot } from "./boot.ts";

/** How often to check on a `close()` that has reached its timeout. */
const POLL_MS = 10;
/** How many microtask rounds to allow for `close()` to get through its remaining steps. */
const CLOSE_HOPS = 200;

type Shutdown = {
  readonly boot: Boot;
  readonly node: SimulatedNode<unknown, unknown, unknown>;
  readonly action: ActionOf<"shutdown">;
  /** The term that the node was leading when it called `close()`, if any. */
  readonly ledTerm: number | undefined;
  hasSettled?: true;
};

export class Shutdowns {
  readonly #world: World;
  readonly #report: Report;
  /** The processes that have called `close()` and haven't exited yet. */
  readonly #running = new Map<Boot, Shutdown>();

  constructor(world: World, report: Report) {
    this.#world = world;
    this.#report = report;
  }

  has(boot: Boot): boolean {
    return this.#running.has(boot);
  }

  /**
   * Closes the process's node, and calls `exit` afterwards unless the process has crashed. Returns
   * false if the process is still starting, is paused or is already shutting down.
   */
  begin(boot: Boot, action: ActionOf<"shutdown">, exit: () => void): boolean {
    const { node, process, clock } = boot;
    if (node === undefined || process.isPaused || this.has(boot)) return false;
    const { timeoutMs, effects } = action;
    const { role, term } = node.currentStatus();
    const ledTerm = role === "leader" ? term : undefined;
    const shutdown: Shutdown = { boot, node, action, ledTerm };
    this.#running.set(boot, shutdown);
    if (effects !== undefined) process.effectsLeft = effects;
    const onSettled = (): void => {
      shutdown.hasSettled = true;
      process.post(0, exit);
    };
    const onClosed = (): void => {
      this.#countFinished(shutdown);
      onSettled();
    };
    const onError = (error: unknown): void => {
      this.#checkRejection(shutdown, error);
      onSettled();
    };
    process.reply(node.close({ timeoutMs }), onClosed, onError);
    clock.schedule(clock.now() + timeoutMs, () => this.#checkOverdue(shutdown, false));
    return true;
  }

  /** Must be called after a process has exited or crashed. */
  onExit(boot: Boot): void {
    const shutdown = this.#running.get(boot);
    if (shutdown === undefined) return;
    if (shutdown.hasSettled === undefined) this.#world.reached.crashesInShutdown += 1;
    this.#abandon(shutdown);
  }

  /** Must be called when the run ends, whether or not it passed. */
  abandonAll(): void {
    for (const shutdown of this.#running.values()) this.#abandon(shutdown);
  }

  /**
   * During a handover, the node uses a real timer to detect a frozen clock. Ending the handover
   * cancels that timer, which would otherwise keep the whole run in memory. The process is killed
   * first so that this can't affect its disk or its peers.
   */
  #abandon({ boot, node }: Shutdown): void {
    this.#running.delete(boot);
    boot.process.kill();
    node.close({ timeoutMs: 0 }).catch(() => {});
  }

  #countFinished({ node, ledTerm }: Shutdown): void {
    const { reached } = this.#world;
    reached.shutdownsFinished += 1;
    if (ledTerm !== undefined && node.currentStatus().term > ledTerm) reached.handovers += 1;
  }

  #checkRejection({ boot, action }: Shutdown, error: unknown): void {
    if (boot.mayStop || boot.disk.failure !== undefined) return;
    this.#report("bounded close", `node "${action.node}" failed to close: ${String(error)}`);
  }

  /**
   * Once the timeout has passed, the node must have stopped, and `close()` may only be waiting for
   * the state machine or the disk. It has to look stuck twice in a row, because the first time it
   * may just be waiting for promise callbacks to run.
   */
  #checkOverdue(shutdown: Shutdown, lookedStuck: boolean): void {
    if (shutdown.hasSettled) return;
    const { boot, node, action } = shutdown;
    const { clock, stateMachine, isClosingStorage = false } = boot;
    const hasStopped = node.currentStatus().state !== "running";
    const isExcused = hasStopped && (isClosingStorage || stateMachine.running !== undefined);
    if (!isExcused && lookedStuck) {
      const finding = `node "${action.node}" didn't close within ${action.timeoutMs} ms`;
      this.#report("bounded close", finding);
      return;
    }
    this.#world.promisesSettled(CLOSE_HOPS);
    clock.schedule(clock.now() + POLL_MS, () => this.#checkOverdue(shutdown, !isExcused));
  }
}
