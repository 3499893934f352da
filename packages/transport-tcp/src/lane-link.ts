// The connection to one peer for one lane. Reconnects, queues messages, and sends them once per
// turn of the event loop.

import { frameHeader } from "@quorate/connection";
import { messageOf, QuorateError, reasonOf } from "@quorate/contracts";
import { Backoff } from "./backoff.ts";
import type { Context } from "./context.ts";
import { DialledConnection, type Route } from "./dial.ts";
import { codes, type Failure, markRejection } from "./handshake.ts";

type LaneOwner = {
  /**
   * Called after each pause. If it returns false, the link does not dial until the next message.
   */
  isWanted(): boolean;
  onOpen(): void;
  onFailure(failure: Failure): void;
};

/** Several frames are joined up to about this size before they are written. */
const writeTargetBytes = 256 * 1024;

/**
 * Sends messages on one lane. Discards its queue when an attempt to connect fails, so that messages
 * are never outdated.
 */
export class LaneLink {
  readonly outbox: Outbox;
  readonly #context: Context;
  readonly #route: Route;
  readonly #owner: LaneOwner;
  readonly #backoff: Backoff;
  #connection: DialledConnection | undefined;
  /** Defined during the pause before the next attempt. */
  #cancelPause: (() => void) | undefined;
  #isFlushDue = false;
  #isClosed = false;

  constructor(context: Context, route: Route, owner: LaneOwner) {
    const { limits, backoff, random } = context.settings;
    this.#context = context;
    this.#route = route;
    this.#owner = owner;
    this.outbox = new Outbox(limits[`${route.lane}QueueBytes`]);
    this.#backoff = new Backoff({ ...backoff, random });
  }

  /**
   * Queues a message, which is written as soon as the connection allows. Returns false if the queue
   * is full.
   */
  send(payload: Uint8Array): boolean {
    if (this.#isClosed || !this.outbox.push(frameHeader("message", payload), payload)) return false;
    if (this.#connection?.isWritable === true && !this.#isFlushDue) {
      this.#isFlushDue = true;
      // A node sends all messages of a turn together. With `nextTick` they share one write, and the
      // peer can process them while this process continues.
      process.nextTick(() => this.#flush());
    }
    return true;
  }

  /** Dials if there is neither a connection nor a pause before the next attempt. */
  dialIfIdle(): void {
    if (this.#cancelPause === undefined) this.dial();
  }

  /** Dials if there is no connection, even during a pause. */
  dial(): void {
    if (this.#isClosed || this.#connection !== undefined) return;
    this.#cancelPause?.();
    this.#cancelPause = undefined;
    try {
      this.#connect();
    } catch (error) {
      // The user's `peers` function has thrown, or the address cannot be dialled.
      this.#retryLater({
        code: error instanceof QuorateError ? error.code : codes.unreachable,
        reason: reasonOf(error),
        detail: `${this.#route.peer} cannot be dialled: ${messageOf(error)}`,
      });
    }
  }

  /** Writes as much of the queue as the socket accepts at once, and closes the connection. */
  close(): void {
    this.#flush();
    this.#isClosed = true;
    this.#connection?.close();
    this.#cancelPause?.();
    this.outbox.clear();
  }

  #connect(): void {
    const { peer, lane } = this.#route;
    const address = this.#context.directory.lookUp(peer);
    if (address === undefined) {
      this.#retryLater({
        code: codes.unreachable,
        detail: `no address is known for ${peer}`,
      });
      return;
    }
    const target = { peer, lane, address };
    this.#connection = new DialledConnection(this.#context, target, {
      onOpen: () => this.#owner.onOpen(),
      onWritable: () => this.#flush(),
      onEnd: (failure, openForMs) => {
        this.#backoff.ended(openForMs);
        this.#retryLater(failure);
      },
    });
  }

  #flush(): void {
    this.#isFlushDue = false;
    while (this.#connection?.isWritable === true) {
      const bytes = this.outbox.take(writeTargetBytes);
      if (bytes === undefined) return;
      this.#connection.write(bytes);
    }
  }

  #retryLater(failure: Failure): void {
    const { clock } = this.#context.settings;
    this.#connection = undefined;
    this.outbox.clear();
    this.#cancelPause = clock.schedule(clock.now() + this.#backoff.nextMs(), () => {
      this.#cancelPause = undefined;
      if (this.#owner.isWanted()) this.dial();
    });
    this.#owner.onFailure(markRejection(failure));
  }
}

/** A queue of frames, limited in bytes. */
export class Outbox {
  readonly #maxBytes: number;
  #chunks: Uint8Array[] = [];
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Adds a frame, or returns false if its payload does not fit. The header may exceed the limit.
   */
  push(header: Uint8Array, payload: Uint8Array): boolean {
    if (this.#bytes + payload.length > this.#maxBytes) return false;
    this.#chunks.push(header, payload);
    this.#bytes += header.length + payload.length;
    return true;
  }

  /**
   * Removes the oldest bytes and returns them as one block, so that many frames need one system
   * call. The block has at most `targetBytes`, unless a single payload is larger. Returns undefined
   * if the queue is empty.
   */
  take(targetBytes: number): Uint8Array | undefined {
    if (this.#chunks.length === 0) return undefined;
    let count = 0;
    let bytes = 0;
    for (const chunk of this.#chunks) {
      if (count > 0 && bytes + chunk.length > targetBytes) break;
      bytes += chunk.length;
      count += 1;
    }
    const taken = this.#chunks.splice(0, count);
    this.#bytes -= bytes;
    return count === 1 ? taken[0] : Buffer.concat(taken, bytes);
  }

  clear(): void {
    this.#chunks = [];
    this.#bytes = 0;
  }
}
