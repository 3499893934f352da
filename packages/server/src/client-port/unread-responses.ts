// Limits how much unread response data a port buffers across all of its connections, so that
// clients that stop reading are disconnected before the node runs out of memory.

import type { ClientLimits } from "./limits.ts";

/** A connection whose client isn't keeping up with the node's responses. */
export type SlowReader = { unreadBytes(): number; destroy(): void };

type Progress = { readonly unreadBytes: number; readonly atMs: number };

/** Tracks a port's slow readers in the order that they fell behind. */
export class UnreadResponses {
  readonly #limits: ClientLimits;
  readonly #readers = new Map<SlowReader, Progress>();

  constructor(limits: ClientLimits) {
    this.#limits = limits;
  }

  /**
   * Records that a connection has unread responses, and closes connections as needed to stay within
   * the limits.
   */
  add(reader: SlowReader, nowMs: number): void {
    if (!this.#readers.has(reader)) {
      this.#readers.set(reader, { unreadBytes: reader.unreadBytes(), atMs: nowMs });
    }
    if (reader.unreadBytes() > this.#limits.maxUnreadBytes) reader.destroy();
    let totalBytes = 0;
    for (const slow of this.#readers.keys()) totalBytes += slow.unreadBytes();
    for (const slow of this.#readers.keys()) {
      if (totalBytes <= this.#limits.maxUnreadBytesTotal) return;
      totalBytes -= slow.unreadBytes();
      slow.destroy();
    }
  }

  /** Stops tracking a connection once it has closed or its client has caught up. */
  remove(reader: SlowReader): void {
    this.#readers.delete(reader);
  }

  /** Closes the connection if the client hasn't read anything for `readingMs`. */
  check(reader: SlowReader, nowMs: number): void {
    const progress = this.#readers.get(reader);
    if (progress === undefined) return;
    const unreadBytes = reader.unreadBytes();
    if (unreadBytes !== progress.unreadBytes) {
      this.#readers.set(reader, { unreadBytes, atMs: nowMs });
    } else if (nowMs - progress.atMs >= this.#limits.readingMs) reader.destroy();
  }
}
