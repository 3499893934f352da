// Gives one node of a cluster in virtual time an event loop that it can block, while others go on.

import type { Clock, Transport } from "@quorate/contracts";

export class EventLoop implements Clock {
  readonly #shared: Clock;
  #blockedUntilMs = 0;

  constructor(shared: Clock) {
    this.#shared = shared;
  }

  /** Lets time pass within synchronous code. The node sends and receives nothing meanwhile. */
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

  /** Like a socket, the result sends at the end of a turn, and a message takes a millisecond. */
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
