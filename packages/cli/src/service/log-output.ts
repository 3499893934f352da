// Writes the log to stdout without blocking, so that a stalled log collector can't stall the node.

import { constants, fstatSync, openSync, writeSync } from "node:fs";
import type { MetricTable } from "@quorate/raft";

/**
 * Returns the number of bytes written. Throws if nothing could be written, for example with
 * `EAGAIN` when the pipe is full.
 */
type Write = (bytes: Uint8Array) => number;

const RETRY_MS = 1000;

/** A pino destination that drops and counts any lines it can't write immediately. */
export class LogOutput {
  readonly metrics: MetricTable = {
    quorate_log_lines_dropped_total: [
      "Log lines dropped because the log reader was too slow",
      () => this.#droppedTotal,
    ],
  };
  readonly #write: Write;
  readonly #describeDropped: (lines: number) => string;
  /** The unwritten remainder of a partially written line. */
  #rest = new Uint8Array();
  #droppedLines = 0;
  #droppedTotal = 0;
  #retry: NodeJS.Timeout | undefined;

  /**
   * `describeDropped` formats the line that reports how many lines were dropped, which is written
   * once the reader catches up.
   */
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

  /** Logs how many lines were dropped, if any. Returns false if the output is still blocked. */
  #reportDropped(): boolean {
    if (this.#droppedLines === 0) return true;
    if (!this.#writeLine(this.#describeDropped(this.#droppedLines))) return false;
    this.#droppedLines = 0;
    clearInterval(this.#retry);
    this.#retry = undefined;
    return true;
  }

  /**
   * Returns true if at least part of the line was written. Any remainder is written before the next
   * line.
   */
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
 * Returns a function that writes to stdout. Pipes and terminals are reopened, because the original
 * descriptor may be shared with other processes that would fail if we made it non-blocking.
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
    // Either stdout is a socket or we're not on Linux. Fall back to descriptor 1, which Node.js
    // makes non-blocking when it creates `process.stdout`.
    return process.stdout.fd;
  }
}
