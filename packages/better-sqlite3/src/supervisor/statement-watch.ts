// Enforces `statementHangMs` from the supervisor, because SQLite can't be interrupted and the
// thread that's running a statement can't do anything else.
//
// - While the node thread runs a statement, the watch tells the admin port how to answer `/livez`.
// - In standby mode, it kills the process once a statement exceeds the limit. The node would
//   otherwise keep answering heartbeats, so no standby would ever take over.

import type { SharedLongWork } from "@quorate/sqlite/internal";
import { killProcess } from "../hangs/kill-process.ts";
import { print } from "../print.ts";

/** Sent by the node thread once its node has started, and again when it enters standby mode. */
export type Watched = {
  /** Shows what the node thread is running. */
  readonly longWork: SharedLongWork;
  /** See `SharedView.readCounter`. */
  readonly localReads: Int32Array;
  /** See `HttpPort.liveness` in @quorate/server. */
  readonly liveness: Int32Array;
  readonly statementHangMs: number;
  readonly usesStandby: boolean;
};

const CHECK_EVERY_MS = 200;
/**
 * Extra time for an overdue write, during which the Raft worker transfers leadership and warns the
 * other nodes not to run the same write.
 */
const HANDOVER_MS = 2000;

export class StatementWatch {
  readonly #onOverdue: (message: string) => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(onOverdue: (message: string) => void = killProcess) {
    this.#onOverdue = onOverdue;
  }

  start(watched: Watched): void {
    const { longWork, localReads, liveness, statementHangMs, usesStandby } = watched;
    const timeInNode = stopwatch(longWork.counter);
    const timeInLocalRead = stopwatch(localReads);
    this.stop();
    this.#timer = setInterval(() => {
      const nodeMs = timeInNode();
      const localMs = timeInLocalRead();
      const status = statusAfter(nodeMs, statementHangMs);
      const previous = Atomics.exchange(liveness, 0, status);
      if (status === 503 && previous !== 503 && !usesStandby) print(overdueWarning(watched));
      if (!usesStandby) return;
      if (localMs > statementHangMs) this.#giveUp("a read", watched);
      else if (nodeMs > statementHangMs + HANDOVER_MS) void this.#checkWork(nodeMs, watched);
    }, CHECK_EVERY_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  async #checkWork(ranMs: number, watched: Watched): Promise<void> {
    // Load this late, because it pulls in much of @quorate/sqlite and is hardly ever needed. The
    // import can fail if a deploy has deleted the files.
    const sqlite = await import("@quorate/sqlite/internal").catch(() => undefined);
    if (sqlite === undefined) {
      this.#giveUp("a statement", watched);
      return;
    }
    const work = sqlite.runningWork(watched.longWork);
    if (work === undefined) return;
    // A write from another node has that node's limit, which may be higher.
    if (work.kind === "write" && ranMs <= work.limitMs + HANDOVER_MS) return;
    this.#giveUp(work.name === undefined ? `a ${work.kind}` : `"${work.name}"`, watched);
  }

  #giveUp(statement: string, { statementHangMs }: Watched): void {
    if (this.#timer === undefined) return;
    this.stop();
    this.#onOverdue(
      `quorate: killing this process because ${statement} has been running for more than ` +
        `${statementHangMs} ms and can't be interrupted. If it needs more time, increase the ` +
        "`statementHangMs` option in QUORATE_OPTIONS_FILE",
    );
  }
}

/**
 * Returns a function to call at each check. It returns how long the current statement has been
 * running, or 0 if there isn't one. `counter` is incremented before and after every statement.
 */
function stopwatch(counter: Int32Array): () => number {
  let lastCount = 0;
  let ranMs = 0;
  return () => {
    const count = Atomics.load(counter, 0);
    if (count !== lastCount) ranMs = 0;
    lastCount = count;
    // Count checks rather than elapsed time, so that a pause of the whole process isn't included.
    if (count % 2 !== 0) ranMs += CHECK_EVERY_MS;
    return ranMs;
  };
}

function statusAfter(ranMs: number, limitMs: number): number {
  if (ranMs === 0) return 0;
  return ranMs <= limitMs ? 200 : 503;
}

function overdueWarning({ statementHangMs }: Watched): string {
  return (
    `quorate: a statement has blocked this node for more than ${statementHangMs} ms (the ` +
    "`statementHangMs` option), so /livez will fail until it ends. If it never does, kill this " +
    "process"
  );
}
