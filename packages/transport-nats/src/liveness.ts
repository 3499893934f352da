// Tells a busy broker connection from a dead one. Pings and their responses queue behind all other
// data, so an unanswered ping only counts as missed if that data doesn't explain the delay.

import { connect, type Socket } from "node:net";

/** The slowest link that we wait for. A leader's heartbeats alone stay well below this rate. */
const MIN_BYTES_PER_MS = 10;

type Traffic = {
  readonly pingMs: number;
  readonly unansweredPings: number;
  readonly unconfirmedBytes: number;
  readonly socket: Pick<Socket, "bytesRead" | "remoteAddress" | "remotePort"> | undefined;
  readonly brokerId: string;
};

export class Liveness {
  #bytesRead = 0;
  #missedPings = 0;

  /** Call this once per ping. Returns false if the connection is dead. */
  check(traffic: Traffic, closing: AbortSignal): boolean {
    const bytesPerPing = MIN_BYTES_PER_MS * traffic.pingMs;
    const mayBeSending = traffic.unconfirmedBytes > traffic.unansweredPings * bytesPerPing;
    const newBytes = (traffic.socket?.bytesRead ?? 0) - this.#bytesRead;
    this.#bytesRead += newBytes;
    // A trickle isn't enough on its own, because it continues if only our direction is broken.
    const isBusy = newBytes >= bytesPerPing || (newBytes > 0 && mayBeSending);
    this.#missedPings = isBusy || traffic.unansweredPings === 0 ? 0 : this.#missedPings + 1;
    if (mayBeSending && this.#missedPings === 1) this.#probe(traffic, closing);
    return this.#missedPings < 2;
  }

  /** A broker is silent while it receives a large message, but it still greets new connections. */
  #probe({ socket, brokerId, pingMs }: Traffic, closing: AbortSignal): void {
    if (socket?.remotePort === undefined) return;
    const signal = AbortSignal.any([closing, AbortSignal.timeout(pingMs)]);
    const probe = connect({ host: socket.remoteAddress, port: socket.remotePort, signal });
    probe.on("error", () => {});
    probe.once("data", (greeting) => {
      // A load balancer may have picked another broker.
      if (greeting.includes(brokerId)) this.#missedPings = 0;
      probe.destroy();
    });
  }
}
