// A `MessageChannel` on which a thread can block until a message arrives.

import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";

/** One end of a link. The counters count messages in shared memory, for `Atomics.wait`. */
export type LinkEnd = {
  readonly port: MessagePort;
  readonly sent: Int32Array;
  readonly received: Int32Array;
};

/** From the program to its supervisor: the node's end of a link, and a port for `Disconnect`. */
export type NewLink = { readonly end: LinkEnd; readonly disconnects: MessagePort };

/** From the host to the node's thread. A guest shares no memory with it, and so gets no loans. */
export type AttachedLink = { readonly end: LinkEnd; readonly isGuest: boolean };

export function newChannel(): [LinkEnd, LinkEnd] {
  const { port1, port2 } = new MessageChannel();
  const forth = newCounter();
  const back = newCounter();
  return [
    { port: port1, sent: forth, received: back },
    { port: port2, sent: back, received: forth },
  ];
}

export function newCounter(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export function send({ port, sent }: LinkEnd, message: unknown): void {
  port.postMessage(message, []);
  incrementAndWake(sent);
}

export function incrementAndWake(counter: Int32Array): void {
  Atomics.add(counter, 0, 1);
  Atomics.notify(counter, 0);
}

/** Blocks until a message arrives, or until `otherwise` returns a substitute for it. */
export function receive({ port, received }: LinkEnd, otherwise?: () => unknown): unknown {
  for (;;) {
    // If a message arrives after this line, the wait below returns at once.
    const count = Atomics.load(received, 0);
    const message: unknown = receiveMessageOnPort(port)?.message ?? otherwise?.();
    if (message !== undefined) return message;
    Atomics.wait(received, 0, count);
  }
}
