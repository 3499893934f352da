// Writes the log to standard output without waiting for its reader, so that a blocked log collector cannot stop the node.

import { constants, fstatSync, openSync, writeSync } from "node:fs";
import type { MetricTable } from "@quorate/node";

/** Writes bytes and returns how many were taken; throws if none were, `EAGAIN` for a full pipe. */
type Write = (bytes: Uint8Array) => number;

const retryAfterMs = 1000;

/** Takes lines as pino writes them. Lines that cannot be written at once are dropped and counted. */
export class LogOutput {
  readonly metrics: MetricTable = {
    quorate_log_lines_dropped_total: [
      "Lines that the reader of the log did not take",
      () => this.#droppedTotal,
    ],
  };
  readonly #write: Write;
  readonly #describeDropped: (lines: number) => string;
  /** The end of a line that was written in part. */
  #rest = new Uint8Array();
  #droppedLines = 0;
  #droppedTotal = 0;
  #retry: NodeJS.Timeout | undefined;

  /** `describeDropped` returns the line that is written, before any other, once the reader is back. */
  constructor(describeDropped: (lines: number) => string, write: Write = writeToStdout()) {
    this.#describeDropped = describeDropped;
    this.#write = write;
  }

  write(line: string): void {
    if (this.#reportDropped() && this.#put(line)) return;
    this.#droppedLines += 1;
    this.#droppedTotal += 1;
    this.#retry ??= setInterval(() => this.#reportDropped(), retryAfterMs).unref();
  }

  /** Returns false while the number of dropped lines is still to be reported. */
  #reportDropped(): boolean {
    if (this.#droppedLines === 0) return true;
    if (!this.#put(this.#describeDropped(this.#droppedLines))) return false;
    this.#droppedLines = 0;
    clearInterval(this.#retry);
    this.#retry = undefined;
    return true;
  }

  /** Returns whether the line was written, if only in part: its rest is then written before the next one. */
  #put(line: string): boolean {
    try {
      while (this.#rest.length > 0) this.#rest = this.#rest.subarray(this.#write(this.#rest));
      const bytes = new TextEncoder().encode(line);
      this.#rest = bytes.subarray(this.#write(bytes));
      return true;
    } catch {
      return false;
    }
  }
}

/** Opens a pipe or terminal once more: a descriptor that does not block must not be shared with other processes. */
function writeToStdout(): Write {
  const descriptor = fstatSync(1).isFile() ? 1 : openWithoutBlocking();
  return (bytes) => writeSync(descriptor, bytes);
}

function openWithoutBlocking(): number {
  try {
    return openSync(
      "/proc/self/fd/1",
      constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY,
    );
  } catch {
    // A socket, or not Linux: Node makes descriptor 1 non-blocking when it makes the stream.
    return process.stdout.fd;
  }
}
