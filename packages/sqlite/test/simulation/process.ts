// One life of a member, from its start to its crash. Every timer, message and result of a disk
// passes through it, so that it can be paused, and so that a dead process changes nothing.

import { type Clock, QuorateError, type Transport } from "@quorate/contracts";
import type { World } from "./world.ts";

export class Process implements Clock {
  isAlive = true;
  readonly #world: World;
  /** The work that has arrived during a pause. Undefined while the process runs. */
  #held: (() => void)[] | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  now(): number {
    return this.#world.clock.now();
  }

  wallTime(): number {
    return 1_700_000_000_000 + this.now();
  }

  schedule(atMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const unlessCancelled = (): void => {
      if (!isCancelled) callback();
    };
    const cancel = this.#world.clock.schedule(atMs, () => this.#run(unlessCancelled));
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

  resume(): void {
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
