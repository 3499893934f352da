// Simulates a separate event loop for one node in virtual time, so that the node can block while
// the rest of the cluster keeps running.

import type { Clock, Transport } from "@quorate/contracts";

export class EventLoop implements Clock {
  readonly #shared: Clock;
  #blockedUntilMs = 0;

  constructor(shared: Clock) {
    this.#shared = shared;
  }

  /**
   * Simulates `ms` milliseconds of synchronous work, during which the node can't send or receive.
   */
  block(ms: number): void {
    this.#blockedUntilMs = this.now() + ms;
  }

  now(): number {
    return Math.max(this.#shared.now(), this.#blockedUntilMs);
  }

  wallTime(): number {
    return this.now();
  }

  schedule(atMs: number, callback: () => void): () => void {
    let isCancelled = false;
    const cancel = this.#shared.schedule(atMs, () => this.#run(() => isCancelled || callback()));
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  defer(callback: () => void): void {
    this.#shared.defer(() => this.#run(callback));
  }

  /**
   * Makes a transport behave like a socket on this event loop: messages are sent at the end of the
   * current turn and take 1 ms to arrive.
   */
  attach(transport: Transport): Transport {
    const send = transport.send.bind(transport);
    const start = transport.start.bind(transport);
    transport.send = (message) => this.defer(() => send(message));
    transport.start = (receiver) =>
      start({
        ...receiver,
        onMessage: (message, sender) => {
          this.schedule(this.now() + 1, () => receiver.onMessage(message, sender));
        },
      });
    return transport;
  }

  #run(work: () => unknown): void {
    if (this.#shared.now() >= this.#blockedUntilMs) work();
    else this.#shared.schedule(this.#blockedUntilMs, () => this.#run(work));
  }
}
