// Enforces `statementHangMs` from the supervisor, because SQLite can't be interrupted and the
// thread that's running a statement can't do anything else.
//
// - While the node thread runs a statement, the watch tells the admin port how to answer `/livez`.
// - In standby mode, it kills the process once a statement exceeds the limit. The node would
//   otherwise keep answering heartbeats, so no standby would ever take over.
// - For the same reason, it kills an active process whose node thread is stuck outside SQL, for
//   example on a volume that has stopped responding.

import type { SharedLongWork } from "@quorate/sqlite/internal";
import { killProcess } from "../hangs/kill-process.ts";
import { print } from "../print.ts";

/** Sent by the node thread once its node has started, and again whenever its mode changes. */
export type Watched = {
  /** Shows what the node thread is running. */
  readonly longWork: SharedLongWork;
  /** See `SharedView.readCounter`. */
  readonly localReads: Int32Array;
  /** See `HttpPort.liveness` in @quorate/server. */
  readonly liveness: Int32Array;
  readonly statementHangMs: number;
  readonly usesStandby: boolean;
  /** Only set on the active node, whose thread increments `ticks` whenever its timers run. */
  readonly pulse?: { readonly ticks: Int32Array; readonly limitMs: number };
};

type Actions = {
  /** Logs `line` and kills the process. */
  readonly kill: (line: string) => void;
  readonly warn: (line: string) => void;
};

const CHECK_EVERY_MS = 200;
/**
 * Extra time for an overdue write, during which the Raft worker transfers leadership and warns the
 * other nodes not to run the same write.
 */
const HANDOVER_MS = 2000;

export class StatementWatch {
  readonly #actions: Actions;
  #timer: NodeJS.Timeout | undefined;

  constructor(actions: Actions = { kill: killProcess, warn: print }) {
    this.#actions = actions;
  }

  start(watched: Watched): void {
    const { longWork, localReads, liveness, statementHangMs, usesStandby } = watched;
    const timeInNode = stopwatch(longWork.counter);
    const timeInLocalRead = stopwatch(localReads);
    const isStuck = stuckCheck(watched);
    this.stop();
    this.#timer = setInterval(() => {
      const nodeMs = timeInNode();
      const localMs = timeInLocalRead();
      const status = statusAfter(nodeMs, statementHangMs);
      const previous = Atomics.exchange(liveness, 0, status);
      if (!usesStandby) {
        if (status === 503 && previous !== 503) this.#actions.warn(overdueWarning(watched));
        return;
      }
      if (isStuck()) this.#kill(stuckReason(watched));
      else if (localMs > statementHangMs) this.#giveUp("a read", watched);
      else if (nodeMs > statementHangMs + HANDOVER_MS) void this.#checkWork(nodeMs, watched);
    }, CHECK_EVERY_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  async #checkWork(ranMs: number, watched: Watched): Promise<void> {
    // Import this lazily, because it pulls in much of @quorate/sqlite and is rarely needed. The
    // import can fail if a deploy has deleted the files.
    const sqlite = await import("@quorate/sqlite/internal").catch(() => undefined);
    if (sqlite === undefined) {
      this.#giveUp("a statement", watched);
      return;
    }
    const work = sqlite.runningWork(watched.longWork);
    if (work === undefined) return;
    // A write forwarded by another node uses that node's time limit, which may be higher than ours.
    if (work.kind === "write" && ranMs <= work.limitMs + HANDOVER_MS) return;
    this.#giveUp(work.name === undefined ? `a ${work.kind}` : `"${work.name}"`, watched);
  }

  #giveUp(statement: string, { statementHangMs }: Watched): void {
    this.#kill(
      `quorate: killing this process because ${statement} has been running for more than ` +
        `${statementHangMs} ms and can't be interrupted. If it needs more time, increase the ` +
        "`statementHangMs` option in QUORATE_OPTIONS_FILE",
    );
  }

  #kill(reason: string): void {
    if (this.#timer === undefined) return;
    this.stop();
    this.#actions.kill(reason);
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

/**
 * Returns a function to call at each check. It returns true once the node thread has gone too long
 * without running a timer or a statement.
 */
function stuckCheck({ pulse, longWork }: Watched): () => boolean {
  if (pulse === undefined) return () => false;
  let lastActivity = 0;
  let stuckMs = 0;
  return () => {
    const statements = Atomics.load(longWork.counter, 0);
    const activity = statements + Atomics.load(pulse.ticks, 0);
    const isWorking = activity !== lastActivity || statements % 2 !== 0;
    lastActivity = activity;
    stuckMs = isWorking ? 0 : stuckMs + CHECK_EVERY_MS;
    return stuckMs > pulse.limitMs;
  };
}

function stuckReason({ pulse }: Watched): string {
  return (
    "quorate: killing this process so that it can be replaced, because its node has been blocked " +
    `outside SQL for more than ${pulse?.limitMs} ms (QUORATE_STANDBY_HANG_MS). Hint: check ` +
    "whether its disk has stopped responding"
  );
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
