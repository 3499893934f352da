// Answers that clients have not read yet, on all connections of a port. Clients that do not read lose their connections before the
// node runs out of memory.

import type { ClientLimits } from "./limits.ts";

/** A connection whose client reads more slowly than it is answered. */
export type SlowReader = { unreadBytes(): number; destroy(): void };

type Progress = { readonly unreadBytes: number; readonly atMs: number };

/** The slow readers of one port, the earliest first. */
export class UnreadAnswers {
  readonly #limits: ClientLimits;
  readonly #readers = new Map<SlowReader, Progress>();

  constructor(limits: ClientLimits) {
    this.#limits = limits;
  }

  /** More was written to this connection than its client has read. */
  add(reader: SlowReader, nowMs: number): void {
    if (!this.#readers.has(reader))
      this.#readers.set(reader, { unreadBytes: reader.unreadBytes(), atMs: nowMs });
    if (reader.unreadBytes() > this.#limits.maxUnreadBytes) reader.destroy();
    let totalBytes = 0;
    for (const one of this.#readers.keys()) totalBytes += one.unreadBytes();
    for (const one of this.#readers.keys()) {
      if (totalBytes <= this.#limits.maxUnreadBytesTotal) return;
      totalBytes -= one.unreadBytes();
      one.destroy();
    }
  }

  /** The client has read everything, or its connection has ended. */
  remove(reader: SlowReader): void {
    this.#readers.delete(reader);
  }

  /** Ends the connection if its client has read nothing for too long. */
  check(reader: SlowReader, nowMs: number): void {
    const progress = this.#readers.get(reader);
    if (progress === undefined) return;
    const unreadBytes = reader.unreadBytes();
    if (unreadBytes !== progress.unreadBytes)
      this.#readers.set(reader, { unreadBytes, atMs: nowMs });
    else if (nowMs - progress.atMs >= this.#limits.readingMs) reader.destroy();
  }
}
