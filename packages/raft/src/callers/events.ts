// Delivers events to async iterators.

import { cancellable } from "@quorate/contracts/internal";
import type { ConditionEvent } from "../api.ts";

/**
 * The maximum number of values buffered per reader. Past this limit, the oldest values are dropped.
 */
const MAX_BUFFERED = 10_000;

type Reader<T> = { readonly buffer: T[]; wake?: () => void };

/**
 * Broadcasts values to any number of `for await` loops. A slow reader never holds up the node; it
 * loses its oldest values instead.
 */
export class Broadcast<T> {
  readonly #readers = new Set<Reader<T>>();
  #isClosed = false;

  get hasReaders(): boolean {
    return this.#readers.size > 0;
  }

  publish(value: T): void {
    for (const reader of this.#readers) {
      if (reader.buffer.length >= MAX_BUFFERED) reader.buffer.shift();
      reader.buffer.push(value);
      reader.wake?.();
    }
  }

  /** Ends every reader's loop once it has consumed its buffered values. */
  close(): void {
    this.#isClosed = true;
    for (const reader of this.#readers) reader.wake?.();
  }

  /**
   * Yields the values in `first`, followed by everything published from now on. Buffering starts
   * immediately rather than on the first `next()`. Aborting the signal or calling `return()` ends
   * the iterator at once and discards its buffer.
   */
  read(first: readonly T[] = [], signal?: AbortSignal): AsyncIterableIterator<T> {
    const reader: Reader<T> = { buffer: [...first] };
    const end = (): void => {
      this.#readers.delete(reader);
      signal?.removeEventListener("abort", end);
      reader.wake?.();
    };
    if (signal?.aborted !== true) {
      this.#readers.add(reader);
      signal?.addEventListener("abort", end);
    }
    return cancellable((cancelled) => {
      cancelled.addEventListener("abort", end);
      return this.#drain(reader, end);
    });
  }

  async *#drain(reader: Reader<T>, end: () => void): AsyncGenerator<T, void, undefined> {
    while (this.#readers.has(reader)) {
      const value = reader.buffer.shift();
      if (value !== undefined) {
        yield value;
      } else if (this.#isClosed) {
        end();
      } else {
        await new Promise<void>((resolve) => {
          reader.wake = resolve;
        });
      }
    }
  }
}

/** Returns the condition reported by a node that has a durable log but no snapshot store. */
export function endlessLog(nodeId: string): ConditionEvent {
  return {
    type: "condition",
    code: "QUORATE_NO_SNAPSHOTS",
    until: "restart",
    detail:
      `node "${nodeId}" never compacts its log, so the log will grow until the disk is full ` +
      "and must be replayed in full on every restart",
    hint:
      "set the `snapshots` option, for example to `{ store: fileSnapshotStore({ directory }) " +
      "}`. A custom state machine must start out empty until it has a snapshot",
  };
}
