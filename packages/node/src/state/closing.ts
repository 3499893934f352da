// Closes a node in three steps:
//
// 1. The hooks of the application run. Meanwhile, the node hands over its leadership and its vote.
// 2. The node is removed from the cluster. Its calls no longer work then.
// 3. A database completes its file. The node stops, and uploads its last writes to the archive.
//
// One time limit covers all steps, because a supervisor kills a slow process.

import { type Clock, type IncidentEvent, messageOf } from "@quorate/contracts";
import type { Engine } from "@quorate/state";
import type { StateRaft } from "./state-raft.ts";

/** Work that must end before the node stops. The signal aborts when the time is over. */
export type CloseHook = (signal: AbortSignal) => Promise<void>;

/** Options of `close`. */
export type CloseOptions = {
  /**
   * The longest wait for hooks, the hand-over and the last uploads, in milliseconds. With 0, the
   * node stops at once, without any of them. Default: the option `closeTimeoutMs` of `startNode`.
   */
  readonly timeoutMs?: number;
};

/**
 * The share of the time limit after which the hooks' signal aborts. A hook that hangs must not
 * prevent the last step.
 */
const SHARE_OF_HOOKS = 0.9;
/**
 * The share of the time limit after which hooks are no longer awaited. A hook whose signal has
 * aborted may still need a call, for example to release a lock.
 */
const SHARE_WITH_CLEAN_UP = 0.95;
/**
 * The last uploads get this long even if the earlier steps have used up the time limit. Otherwise a
 * hook that hangs would keep acknowledged writes out of the archive.
 */
const MIN_UPLOAD_MS = 1000;

type Parts = {
  readonly raft: Pick<StateRaft, "close" | "leave">;
  readonly machine: { readonly database?: Engine | undefined };
  readonly clock: Clock;
  /** Aborted when the node is closed or has failed. */
  readonly ending: AbortController;
  readonly publish: (event: IncidentEvent) => void;
};

export class Closing {
  readonly #parts: Parts;
  readonly #hooks = new Set<{ readonly run: CloseHook }>();
  readonly #resources: (() => Promise<void>)[] = [];
  readonly #hookTime = new AbortController();
  readonly #cleanUpTime = Promise.withResolvers<void>();
  readonly #cancelTimers: (() => void)[] = [];
  readonly #closed = Promise.withResolvers<void>();
  #deadlineMs = Infinity;
  #minUploadMs = MIN_UPLOAD_MS;
  #hasBegun = false;
  #hasStopped = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.ending.signal.addEventListener("abort", () => {
      this.#hookTime.abort();
      this.#cleanUpTime.resolve();
    });
  }

  addHook(run: CloseHook): () => void {
    const hook = { run };
    this.#hooks.add(hook);
    return () => void this.#hooks.delete(hook);
  }

  addResource(release: () => Promise<void>): void {
    this.#resources.push(release);
  }

  /** Hands over the leadership and the vote, and waits for that for at most `timeoutMs`. */
  async drain(timeoutMs: number): Promise<void> {
    if (timeoutMs === 0 || this.#parts.ending.signal.aborted) {
      return;
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancelTimer = this.#after(timeoutMs, resolve);
    await Promise.race([this.#parts.raft.leave("drain"), promise]);
    cancelTimer();
  }

  /** Resolves when the node has stopped. A later call can shorten the time limit, not extend it. */
  close(timeoutMs: number): Promise<void> {
    const { raft, clock } = this.#parts;
    if (this.#hasStopped) {
      // This only shortens the uploads. `#closed` carries any error.
      raft.close({ timeoutMs }).catch(() => {});
      return this.#closed.promise;
    }
    this.#deadlineMs = Math.min(this.#deadlineMs, clock.now() + timeoutMs);
    this.#minUploadMs = Math.min(this.#minUploadMs, timeoutMs);
    if (timeoutMs === 0 || this.#parts.ending.signal.aborted) {
      this.#stop();
      return this.#closed.promise;
    }
    this.#cancelTimers.push(
      this.#after(SHARE_OF_HOOKS * timeoutMs, () => this.#hookTime.abort()),
      this.#after(SHARE_WITH_CLEAN_UP * timeoutMs, this.#cleanUpTime.resolve),
      this.#after(timeoutMs, () => this.#stop()),
    );
    if (!this.#hasBegun) {
      this.#hasBegun = true;
      void this.#runSteps();
    }
    return this.#closed.promise;
  }

  /**
   * Settles like `wait`. If closing has made `wait` reject, the rejection comes only after
   * `close()` has resolved. Otherwise a program that awaits `ready()` would crash before it can
   * exit in order.
   */
  async rejectLast(wait: Promise<void>): Promise<void> {
    try {
      await wait;
    } catch (error) {
      if (this.#hasStopped) {
        await Promise.allSettled([this.#closed.promise]);
      }
      throw error;
    }
  }

  async #runSteps(): Promise<void> {
    const { raft, machine } = this.#parts;
    if (this.#hooks.size > 0) {
      // If the process is killed during a long hook, the cluster already works without it.
      void raft.leave("drain");
      await this.#runHooks();
    }
    const leaving = raft.leave("cluster");
    if (machine.database?.beforeStop === undefined) {
      await leaving;
    } else if (this.#hookTime.signal.aborted) {
      // The hooks have used up their time, so both steps share the rest.
      await Promise.all([leaving, machine.database.beforeStop()]);
    } else {
      // A voter that the majority needs is never released, and would leave no time for this step.
      await Promise.race([leaving, this.#endOfHookTime()]);
      await machine.database.beforeStop();
    }
    this.#stop();
  }

  #endOfHookTime(): Promise<unknown> {
    return new Promise((resolve) => this.#hookTime.signal.addEventListener("abort", resolve));
  }

  async #runHooks(): Promise<void> {
    const { signal } = this.#hookTime;
    // A hook may start work that adds another hook.
    while (this.#hooks.size > 0 && !signal.aborted) {
      const hooks = [...this.#hooks];
      this.#hooks.clear();
      const running = hooks.map(({ run }) => this.#runHook(run));
      await Promise.race([Promise.all(running), this.#cleanUpTime.promise]);
    }
  }

  async #runHook(run: CloseHook): Promise<void> {
    try {
      await run(this.#hookTime.signal);
    } catch (error) {
      if (!this.#hookTime.signal.aborted) {
        this.#parts.publish(hookFailed(error));
      }
    }
  }

  #after(ms: number, callback: () => void): () => void {
    const { clock } = this.#parts;
    return Number.isFinite(ms) ? clock.schedule(clock.now() + ms, callback) : () => {};
  }

  #stop(): void {
    if (this.#hasStopped) {
      return;
    }
    this.#hasStopped = true;
    for (const cancel of this.#cancelTimers) {
      cancel();
    }
    this.#parts.ending.abort();
    this.#closed.resolve(this.#release());
  }

  async #release(): Promise<void> {
    const { raft, clock } = this.#parts;
    const timeoutMs = Math.max(this.#deadlineMs - clock.now(), this.#minUploadMs);
    try {
      await raft.close({ timeoutMs });
    } finally {
      await Promise.all(this.#resources.map((release) => release()));
    }
  }
}

function hookFailed(error: unknown): IncidentEvent {
  return {
    type: "incident",
    code: "QUORATE_CLOSE_HOOK_FAILED",
    detail: `a hook of beforeClose has failed: ${messageOf(error)}`,
    hint: "handle this error in the hook. The node closes anyway",
  };
}
