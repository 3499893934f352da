// Reports the progress of a member that catches up while `openDatabase` waits. The copy of a large
// database takes minutes, and a silent start looks like a hung process.

import { type Clock, QuorateError } from "@quorate/contracts";
import { describeProgress } from "@quorate/node/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { PAGE_BYTES } from "../pages/page.ts";

const REPORT_EVERY_MS = 3000;

/** Emits the warning `QUORATE_MEMBER_BEHIND` at intervals, until the result is disposed of. */
export function reportProgress(node: DatabaseNode, engine: SqlEngine, clock: Clock): Disposable {
  let reportedHash = engine.hash;
  const report = (): void => {
    cancelTimer = clock.schedule(clock.now() + REPORT_EVERY_MS, report);
    const { incomingSnapshot, lastApplied } = node.raft.currentStatus();
    const { hash, pageCount } = engine.summary;
    // A member that waits for a leader makes no progress. It has warnings of its own.
    if (incomingSnapshot !== undefined) {
      node.warn(behind(`${node.id} receives the database: ${describeProgress(incomingSnapshot)}`));
    } else if (hash !== reportedHash) {
      const size = `${((pageCount * PAGE_BYTES) / 2 ** 20).toFixed(1)} MiB`;
      node.warn(behind(`${node.id} applies the log: entry ${lastApplied}, database of ${size}`));
    }
    reportedHash = hash;
  };
  let cancelTimer = clock.schedule(clock.now() + REPORT_EVERY_MS, report);
  return { [Symbol.dispose]: () => cancelTimer() };
}

function behind(message: string): QuorateError {
  const hint = "wait: openDatabase resolves when this member has caught up";
  return new QuorateError({ code: "QUORATE_MEMBER_BEHIND", message, hint });
}
