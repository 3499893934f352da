// Manages a node's pool of read processes and the queue of reads waiting for one. No processes are
// started until the first read.

import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { aborted } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import type { Setup } from "../sql/connection.ts";
import { allBusy, noProcess } from "./errors.ts";
import { LINK_PREFIX } from "./protocol.ts";
import { ReadProcess } from "./read-process.ts";

type Waiter = PromiseWithResolvers<ReadProcess> & {
  readonly timeoutMs: number;
  /**
   * Excludes time spent waiting for a process to start. Otherwise the first read would always fail
   * if it had a short timeout.
   */
  waitedMs: number;
};

const MAX_PROCESSES = 4;
/** The pool only grows once a read has waited this long, so fast reads share a single process. */
const TICK_MS = 20;
/**
 * Idle processes are killed after this long, because they use memory and may keep a database file
 * open after a snapshot has replaced it.
 */
const IDLE_MS = 60_000;
const START_TIMEOUT_MS = 60_000;
const PAUSE_AFTER_FAILURE_MS = 10_000;

export class ReadPool {
  readonly #directory: string;
  readonly #setup: Setup | undefined;
  readonly #all = new Set<ReadProcess>();
  /**
   * The most recently used process is reused first, so that the others can reach their idle
   * timeout.
   */
  #idle: { readonly process: ReadProcess; readonly timer: NodeJS.Timeout }[] = [];
  /** The reads waiting for a process, oldest first. */
  readonly #waiting = new Set<Waiter>();
  #ticks: NodeJS.Timeout | undefined;
  #isStarting = false;
  #failure: { readonly error: unknown; readonly untilMs: number } | undefined;

  constructor(directory: string, setup: Setup | undefined) {
    this.#directory = directory;
    this.#setup = setup;
  }

  /**
   * Removes scratch files left behind by read processes when the host crashed. The node must
   * already have locked the data directory.
   */
  removeLeftovers(): void {
    const names = readdirSync(this.#directory).filter((name) => name.startsWith(LINK_PREFIX));
    for (const name of names) rmSync(join(this.#directory, name), { force: true });
  }

  /**
   * Resolves with an idle process, which the caller must return with `giveBack`. Rejects with
   * `QUORATE_BUSY` on timeout, `QUORATE_ABORTED` if aborted, or `QUORATE_WORKER_FAILED` if a
   * process can't be started.
   */
  async take({ timeoutMs = Infinity, signal }: CallOptions): Promise<ReadProcess> {
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    const idle = this.#idle.pop();
    clearTimeout(idle?.timer);
    if (idle !== undefined) return idle.process;

    const waiter = { ...Promise.withResolvers<ReadProcess>(), timeoutMs, waitedMs: 0 };
    const onAbort = () => this.#reject(waiter, aborted(signal?.reason, "none"));
    signal?.addEventListener("abort", onAbort);
    this.#waiting.add(waiter);
    this.#ticks ??= setInterval(() => this.#tick(), TICK_MS);
    if (this.#all.size === 0) void this.#grow();
    try {
      return await waiter.promise;
    } finally {
      signal?.removeEventListener("abort", onAbort);
      this.#stopTicksIfUnused();
    }
  }

  /** Returns a process to the pool, first waiting for any abandoned job that it's still running. */
  async giveBack(process: ReadProcess): Promise<void> {
    await process.untilIdle();
    if (!process.isUsable) return;
    const [oldest] = this.#waiting;
    if (oldest === undefined) {
      const timer = setTimeout(() => this.#retire(process), IDLE_MS).unref();
      this.#idle.push({ process, timer });
    } else {
      this.#waiting.delete(oldest);
      oldest.resolve(process);
    }
  }

  /** Rejects all waiting and future reads with `reason`. Resolves once every process has exited. */
  async close(reason: unknown): Promise<void> {
    this.#failure = { error: reason, untilMs: Infinity };
    for (const waiter of this.#waiting) this.#reject(waiter, reason);
    for (const process of this.#all) this.#retire(process);
    await Promise.all([...this.#all].map(({ ended }) => ended));
  }

  #tick(): void {
    if (this.#isStarting) return;
    const [oldest] = this.#waiting;
    if (oldest !== undefined && oldest.waitedMs > 0) void this.#grow();
    if (this.#isStarting) return;
    // Don't count killed processes, since their slots are about to become free.
    const isFull = [...this.#all].filter(({ isUsable }) => isUsable).length >= MAX_PROCESSES;
    for (const waiter of this.#waiting) {
      waiter.waitedMs += TICK_MS;
      const isOver = waiter.waitedMs >= waiter.timeoutMs && (isFull || this.#isPaused);
      if (isOver) this.#reject(waiter, allBusy(this.#all.size, waiter.timeoutMs));
    }
  }

  get #isPaused(): boolean {
    return this.#failure !== undefined && performance.now() < this.#failure.untilMs;
  }

  async #grow(): Promise<void> {
    if (this.#isStarting || this.#all.size >= MAX_PROCESSES) return;
    if (!this.#isPaused) await this.#start();
    if (!this.#isPaused || this.#all.size > 0) return;
    for (const waiter of this.#waiting) this.#reject(waiter, this.#failure?.error);
  }

  async #start(): Promise<void> {
    this.#isStarting = true;
    try {
      const process = new ReadProcess(this.#directory, this.#setup);
      this.#all.add(process);
      void process.ended.then(() => this.#forget(process));
      const timer = setTimeout(() => process.kill(), START_TIMEOUT_MS).unref();
      const failure = await process.started;
      clearTimeout(timer);
      if (failure === undefined) return await this.giveBack(process);
      this.#forget(process);
      throw noProcess(failure.message);
    } catch (error) {
      const untilMs = performance.now() + PAUSE_AFTER_FAILURE_MS;
      // Don't overwrite the error set by `close`.
      if (!this.#isPaused) this.#failure = { error, untilMs };
    } finally {
      this.#isStarting = false;
    }
  }

  #retire(process: ReadProcess): void {
    this.#removeFromIdle(process);
    process.kill();
  }

  #forget(process: ReadProcess): void {
    this.#removeFromIdle(process);
    this.#all.delete(process);
  }

  #removeFromIdle(process: ReadProcess): void {
    clearTimeout(this.#idle.find((idle) => idle.process === process)?.timer);
    this.#idle = this.#idle.filter((idle) => idle.process !== process);
  }

  #reject(waiter: Waiter, error: unknown): void {
    this.#waiting.delete(waiter);
    waiter.reject(error);
  }

  #stopTicksIfUnused(): void {
    if (this.#waiting.size > 0) return;
    clearInterval(this.#ticks);
    this.#ticks = undefined;
  }
}
