// Limits the responses that clients have not read yet, over all connections of a port. A client
// that does not read loses its connection before the node runs out of memory.

import type { ClientLimits } from "./limits.ts";

/** A connection whose client reads more slowly than the node responds. */
export type SlowReader = { unreadBytes(): number; destroy(): void };

type Progress = { readonly unreadBytes: number; readonly atMs: number };

/** The slow readers of one port, in the order in which they fell behind. */
export class UnreadResponses {
  readonly #limits: ClientLimits;
  readonly #readers = new Map<SlowReader, Progress>();

  constructor(limits: ClientLimits) {
    this.#limits = limits;
  }

  /**
   * Records that a connection has unread responses, and closes connections if a limit is exceeded.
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

  /** Forgets a connection that has ended, or whose client has read everything. */
  remove(reader: SlowReader): void {
    this.#readers.delete(reader);
  }

  /** Ends the connection if its client has read nothing for too long. */
  check(reader: SlowReader, nowMs: number): void {
    const progress = this.#readers.get(reader);
    if (progress === undefined) return;
    const unreadBytes = reader.unreadBytes();
    if (unreadBytes !== progress.unreadBytes) {
      this.#readers.set(reader, { unreadBytes, atMs: nowMs });
    } else if (nowMs - progress.atMs >= this.#limits.readingMs) reader.destroy();
  }
}
