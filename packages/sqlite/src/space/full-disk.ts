// Tells the node while the disk is too full for the database. A leader then rejects writes and
// hands over, as it does when its log is short of space.
//
// The log cannot notice this by itself: it allocates its files in advance, and a rejected write
// hardly uses them. So a leader with a full WAL would reject the writes of its cluster for ever.

import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Clock } from "@quorate/contracts";
import { isShortage, OpenFile } from "../wal/open-file.ts";

type Parts = {
  readonly directory: string;
  readonly clock: Clock;
  readonly engine: { readonly isWaitingForSpace: boolean; releaseSpace(): void };
  readonly report: (isDiskLow: boolean) => void;
};

const CHECK_EVERY_MS = 1000;
/** The disk counts as full while it cannot take this many bytes. */
const PROBE_BYTES = 256 * 1024;

export class FullDisk {
  readonly #parts: Parts;
  /** Defined while the disk is full. */
  #cancelCheck: (() => void) | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Call it after a failed write. SQLite reports the same errors for other causes, such as its
   * limit `max_page_count` or a full directory of temporary files.
   */
  onWriteFailed(): void {
    if (this.#cancelCheck !== undefined || !this.#isDiskLow()) return;
    this.#parts.report(true);
    this.#scheduleCheck();
  }

  close(): void {
    this.#cancelCheck?.();
  }

  #scheduleCheck(): void {
    const { clock } = this.#parts;
    this.#cancelCheck = clock.schedule(clock.now() + CHECK_EVERY_MS, () => this.#check());
  }

  #check(): void {
    if (this.#isDiskLow(() => this.#parts.engine.releaseSpace())) {
      this.#scheduleCheck();
      return;
    }
    this.#cancelCheck = undefined;
    this.#parts.report(false);
  }

  #isDiskLow(beforeProbe?: () => void): boolean {
    if (this.#parts.engine.isWaitingForSpace) return true;
    try {
      beforeProbe?.();
      probe(join(this.#parts.directory, "scratch-space"));
      return false;
    } catch (error) {
      // The next write of the engine reports any other error of the disk.
      return isShortage(error);
    }
  }
}

/** Writes a file, because `statfs` does not show a quota. Random bytes cannot be compressed. */
function probe(path: string): void {
  const file = new OpenFile(path, "create");
  try {
    rmSync(path);
    file.write(randomBytes(PROBE_BYTES), 0);
  } finally {
    file.close();
  }
}
