// One life of a member, from its start to its crash. Every timer, message and result of a disk
// passes through it, so that it can be paused, and so that a dead process changes nothing.

import { type Clock, QuorateError, type Transport } from "@quorate/contracts";
import type { World } from "./world.ts";

export class Process implements Clock {
  isAlive = true;
  readonly #world: World;
  /** The work that has arrived during a pause. Undefined while the process runs. */
  #held: (() => void)[] | undefined;
  #suspension: { readonly sinceMs: number; readonly isHidden: boolean } | undefined;
  /** The time that the monotonic clock has missed in past suspensions. */
  #missedMs = 0;
  /** The part of `#missedMs` that the wall clock has counted. */
  #revealedMs = 0;

  constructor(world: World) {
    this.#world = world;
  }

  now(): number {
    return (this.#suspension?.sinceMs ?? this.#world.clock.now()) - this.#missedMs;
  }

  wallTime(): number {
    return 1_700_000_000_000 + this.now() + this.#revealedMs;
  }

  schedule(atMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const arm = () => this.#world.clock.schedule(atMs + this.#missedMs, () => this.#run(onTimer));
    const onTimer = (): void => {
      if (isCancelled) return;
      // After a suspension, the timer is early.
      if (this.#world.clock.now() < atMs + this.#missedMs) cancel = arm();
      else callback();
    };
    let cancel = arm();
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  defer(callback: () => void): void {
    this.#world.clock.defer(() => this.#run(callback));
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.schedule(this.now() + ms, resolve));
  }

  /** Runs an operation of a disk after a delay, unless the process has died meanwhile. */
  async io<Result>(delayMs: number, operation: () => Promise<Result>): Promise<Result> {
    if (delayMs > 0) await this.sleep(delayMs);
    if (this.isAlive) return operation();
    throw new QuorateError({ code: "QUORATE_CLOSED", message: "the process has crashed" });
  }

  pause(): void {
    this.#held ??= [];
  }

  /** Pauses the process and its monotonic clock. With `isHidden`, the wall clock stops too. */
  suspend({ isHidden }: { readonly isHidden: boolean }): void {
    this.pause();
    this.#suspension ??= { sinceMs: this.#world.clock.now(), isHidden };
  }

  /** Lets the clocks continue. The process stays paused. */
  wake(): void {
    if (this.#suspension === undefined) return;
    const missedMs = this.#world.clock.now() - this.#suspension.sinceMs;
    this.#missedMs += missedMs;
    if (!this.#suspension.isHidden) this.#revealedMs += missedMs;
    this.#suspension = undefined;
  }

  resume(): void {
    this.wake();
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const work of held) work();
  }

  transport(id: string): Transport {
    const { network, wires } = this.#world;
    const inner = network.wrap(wires.transport(id));
    return {
      maxMessageBytes: inner.maxMessageBytes,
      start: (receiver) =>
        inner.start({
          identity: receiver.identity,
          onMessage: (...message) => this.#run(() => receiver.onMessage(...message)),
          onEvent: (event) => this.#run(() => receiver.onEvent(event)),
        }),
      setPeers: (peers) => inner.setPeers(peers),
      send: (message) => {
        if (this.isAlive) inner.send(message);
      },
      close: () => inner.close(),
    };
  }

  #run(work: () => void): void {
    if (this.#held === undefined) work();
    else this.#held.push(work);
  }
}
