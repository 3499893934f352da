// Reports progress while a node catches up after starting. Copying a large database can take
// minutes, and without any output the process would appear to have hung.

import type { Clock } from "@quorate/contracts";
import { bytesText } from "@quorate/contracts/internal";
import { describeProgress } from "@quorate/raft/internal";
import type { DatabaseNode } from "../calls/leader-link.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import { PAGE_BYTES } from "../pages/page.ts";

const REPORT_EVERY_MS = 3000;
/**
 * Every node replays a few entries on startup, so it only counts as far behind if it gets through
 * at least this many between two reports.
 */
const MANY_ENTRIES = 1000;
const MANY_PAGES = (16 * 2 ** 20) / PAGE_BYTES;
const HINT = "wait for this node to catch up; the database will be ready once it has";

/**
 * Periodically reports the `QUORATE_MEMBER_BEHIND` condition while the node is catching up. Dispose
 * of the returned object to stop.
 */
export function reportProgress(node: DatabaseNode, engine: SqlEngine, clock: Clock): Disposable {
  let previous = {
    lastApplied: node.raft.currentStatus().lastApplied,
    pageCount: engine.summary.pageCount,
  };
  const { keptConditions } = node.monitor;
  const behind = (detail: string): void => {
    const condition = { code: "QUORATE_MEMBER_BEHIND", detail, hint: HINT };
    keptConditions.begin(engine, condition);
    node.reportCondition(condition);
  };
  const report = (): void => {
    cancelTimer = clock.schedule(clock.now() + REPORT_EVERY_MS, report);
    const { incomingSnapshot, lastApplied } = node.raft.currentStatus();
    const { pageCount } = engine.summary;
    const isFarBehind =
      lastApplied - previous.lastApplied >= MANY_ENTRIES ||
      pageCount - previous.pageCount >= MANY_PAGES;
    // Stay quiet if the node isn't making progress. It may be waiting for a leader, which is
    // reported by other conditions.
    if (incomingSnapshot !== undefined) {
      behind(`node "${node.id}" is receiving the database: ${describeProgress(incomingSnapshot)}`);
    } else if (isFarBehind) {
      const size = bytesText(pageCount * PAGE_BYTES);
      behind(
        `node "${node.id}" is replaying the log: at entry ${lastApplied}, database size ${size}`,
      );
    } else {
      keptConditions.end(engine);
    }
    previous = { lastApplied, pageCount };
  };
  let cancelTimer = clock.schedule(clock.now() + REPORT_EVERY_MS, report);
  return {
    [Symbol.dispose]() {
      cancelTimer();
      keptConditions.end(engine);
    },
  };
}
