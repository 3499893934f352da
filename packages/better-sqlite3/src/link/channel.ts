// Wraps a `MessageChannel` so that a thread can block until a message arrives.

import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";

/**
 * One end of a link. The message counters live in shared memory so that `Atomics.wait` can use
 * them.
 */
export type LinkEnd = {
  readonly port: MessagePort;
  readonly sent: Int32Array;
  readonly received: Int32Array;
};

/**
 * Sent by the application to its supervisor to open a link. It carries the node's end of the link
 * and a port for `Disconnect` messages.
 */
export type NewLink = { readonly end: LinkEnd; readonly disconnects: MessagePort };

/**
 * Sent by the host to the node thread to attach a link. Guests don't share memory with that thread,
 * so they can't be granted read loans.
 */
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

/** Blocks until a message arrives or `otherwise` returns a value to use instead. */
export function receive({ port, received }: LinkEnd, otherwise?: () => unknown): unknown {
  for (;;) {
    // Read the counter before polling the port to avoid a lost wakeup. If a message arrives in
    // between, the wait below returns immediately.
    const count = Atomics.load(received, 0);
    const message: unknown = receiveMessageOnPort(port)?.message ?? otherwise?.();
    if (message !== undefined) return message;
    Atomics.wait(received, 0, count);
  }
}
