// Writes the log to standard output without waiting for its reader, so that a blocked log collector
// cannot stop the node.

import { constants, fstatSync, openSync, writeSync } from "node:fs";
import type { MetricTable } from "@quorate/raft";

/**
 * Returns the number of bytes that were written. Throws if none were, with `EAGAIN` for a full
 * pipe.
 */
type Write = (bytes: Uint8Array) => number;

const RETRY_MS = 1000;

/** A destination for pino. Lines that cannot be written at once are dropped and counted. */
export class LogOutput {
  readonly metrics: MetricTable = {
    quorate_log_lines_dropped_total: [
      "Log lines that were dropped because their reader was too slow",
      () => this.#droppedTotal,
    ],
  };
  readonly #write: Write;
  readonly #describeDropped: (lines: number) => string;
  /** The remaining bytes of a line that was written only in part. */
  #rest = new Uint8Array();
  #droppedLines = 0;
  #droppedTotal = 0;
  #retry: NodeJS.Timeout | undefined;

  /** `describeDropped` returns the line that reports dropped lines when the reader reads again. */
  constructor(describeDropped: (lines: number) => string, write: Write = writeToStdout()) {
    this.#describeDropped = describeDropped;
    this.#write = write;
  }

  write(line: string): void {
    if (this.#reportDropped() && this.#writeLine(line)) return;
    this.#droppedLines += 1;
    this.#droppedTotal += 1;
    this.#retry ??= setInterval(() => this.#reportDropped(), RETRY_MS).unref();
  }

  /**
   * Reports the dropped lines, if there are any. Returns false if the report cannot be written yet.
   */
  #reportDropped(): boolean {
    if (this.#droppedLines === 0) return true;
    if (!this.#writeLine(this.#describeDropped(this.#droppedLines))) return false;
    this.#droppedLines = 0;
    clearInterval(this.#retry);
    this.#retry = undefined;
    return true;
  }

  /** Returns true if at least a part of the line was written. The rest precedes the next line. */
  #writeLine(line: string): boolean {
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

/**
 * Opens a pipe or a terminal a second time. The first descriptor may be shared with other
 * processes, and they would fail if it became non-blocking.
 */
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
    // The output is a socket, or the system is not Linux. Node makes descriptor 1 non-blocking when
    // it creates `process.stdout`.
    return process.stdout.fd;
  }
}
