// Tracks pending `waitForArchive` calls, each of which waits for one index to be archived.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { CallOptions } from "../api.ts";
import { Waiting } from "../callers/waiting.ts";
import type { Progress } from "./upload/progress.ts";
import type { Reports } from "./upload/reports.ts";

type Parts = { readonly clock: Clock; readonly progress: Progress; readonly reports: Reports };

export class ArchiveWaits {
  readonly #parts: Parts;
  /** The index that each caller is waiting for. */
  readonly #indexes = new Map<Waiting<void>, number>();

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.progress.onChange = () => this.#resolveArchived();
  }

  get isWaiting(): boolean {
    return this.#indexes.size > 0;
  }

  /** Resolves once every write up to `index` is archived. The timeout counts from `startMs`. */
  async add(index: number, startMs: number, options: CallOptions): Promise<void> {
    const { timeoutMs = Infinity } = options;
    const caller = new Waiting<void>(startMs, { ...options, timeoutMs }, "none");
    const expire = (): void => caller.reject(this.#timeout(index, timeoutMs));
    const cancelTimer =
      timeoutMs === Infinity ? undefined : this.#parts.clock.schedule(caller.deadlineMs, expire);
    this.#indexes.set(caller, index);
    this.#resolveArchived();
    try {
      await caller.promise;
    } finally {
      cancelTimer?.();
      this.#indexes.delete(caller);
    }
  }

  rejectAll(error: () => Error): void {
    for (const caller of this.#indexes.keys()) caller.reject(error());
  }

  #resolveArchived(): void {
    const { settledIndex } = this.#parts.progress.reached;
    for (const [caller, index] of this.#indexes) {
      if (index <= settledIndex) caller.resolve();
    }
  }

  #timeout(index: number, timeoutMs: number): QuorateError {
    const { reached, leaderWithoutArchive } = this.#parts.progress;
    const [condition] = this.#parts.reports.conditions;
    const cause =
      leaderWithoutArchive === undefined
        ? condition?.detail
        : `the leader, "${leaderWithoutArchive}", has no archive`;
    const problem = `archive "${reached.name}" didn't reach index ${index} within ${timeoutMs} ms`;
    return new QuorateError({
      code: "QUORATE_ARCHIVE_FAILED",
      message: cause === undefined ? problem : `${problem}: ${cause}`,
      hint: "check the leader's log for archive warnings, or increase `timeoutMs`",
    });
  }
}

export function noArchive(nodeId: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `node "${nodeId}" has no archive to wait for`,
    hint: "set the `archive` option on every node",
  });
}
