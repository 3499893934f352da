// Notifies the node when the disk is too full for the database. A leader responds by rejecting
// writes and transferring leadership, just as it does when its log runs out of space.
//
// The log can't detect this by itself, because it preallocates its files and rejected writes barely
// use them. Without this check, a leader with no room for its WAL would reject the cluster's writes
// indefinitely.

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
/** The disk is considered full until a write of this size succeeds. */
const PROBE_BYTES = 256 * 1024;

export class FullDisk {
  readonly #parts: Parts;
  /** Only set while the disk is full. */
  #cancelCheck: (() => void) | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Call this after a failed write to check whether the disk is really full. SQLite reports the
   * same errors for other causes, such as reaching `max_page_count` or filling up the temporary
   * directory.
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
      // Ignore other disk errors here, since the engine's next write will report them.
      return isShortage(error);
    }
  }
}

/**
 * Tests for free space by writing a file, because `statfs` doesn't reflect quotas. The data is
 * random so that the file system can't compress it.
 */
function probe(path: string): void {
  const file = new OpenFile(path, "create");
  try {
    rmSync(path);
    file.write(randomBytes(PROBE_BYTES), 0);
  } finally {
    file.close();
  }
}
