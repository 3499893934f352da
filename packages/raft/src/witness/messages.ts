// Operator-facing messages for two-node clusters. Any hint that could lead to lost writes must say
// so.

import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../api.ts";
import type { Tools } from "../owner/tools.ts";
import type { Advice } from "../members/conditions/no-leader.ts";
import type { Hold } from "./catch-up.ts";
import { type Obstacle, START_WAIT_MS } from "./claims.ts";
import type { Problem } from "./tickets.ts";

export function onOneDisk(id: NodeId): Condition {
  const detail =
    `node "${id}" is running alone, so acknowledged writes are only stored on one disk until ` +
    "they're archived";
  return { code: "QUORATE_ON_ONE_DISK", detail };
}

export function unusable(problem: Problem, archive: string): Condition {
  const { reason, id } = problem;
  if (reason === "unreachable") {
    const cause = `node "${id}" can't use the archive: ${printable(problem.cause)}`;
    return unusableBecause(reason, cause);
  }
  const causes = {
    optionMissing: `node "${id}" doesn't have the \`witness\` option set`,
    probeFailed:
      `a listing of "${archive}" didn't include an object that ` +
      "the other node had just written",
    missing: `node "${id}" can't find the ticket in "${archive}"`,
    marked: `the ticket in "${archive}" has an unfinished claim on it`,
  };
  return unusableBecause(reason, causes[reason]);
}

export const noTicket: Condition = unusableBecause(
  "noTicket",
  "the leader hasn't created a ticket",
);

function unusableBecause(reason: string, cause: string): Condition {
  const detail = `the witness is unusable, so the cluster may stop if either node fails: ${cause}`;
  return { code: "QUORATE_WITNESS_UNUSABLE", reason, detail };
}

const ARCHIVE_AHEAD = "The archive contains entries that this node doesn't have";
const IF_CLONED =
  "If a copy of a node, such as a staging clone, wrote those entries, stop the copy and restart " +
  "the real nodes with a new, empty archive";

/** Explains why a node doesn't start an election even though it could win one. */
export function adviceForHold(hold: Hold, tools: Tools): Advice {
  if (hold === "checking") {
    const detail = "It's still checking whether its log is behind the archive";
    return { reason: "witnessPending", detail, hint: "wait, or check the archive's latency" };
  }
  if (hold === "checkFailed") {
    const detail =
      "It was running alone, and can't list the archive to check that its data isn't an old copy";
    const hint =
      "fix this node's access to the archive. If you're sure that it has the latest data, you can " +
      "restart it without the `witness` option instead, but an old copy would then lose writes";
    return { reason: "witnessUnusable", detail, hint };
  }
  if (hold === "restored") return adviceIfRestored(tools);
  const hint =
    "this node may have been started from an old copy of its data, so start the node that has " +
    "the newer data, or fix the connection to it. If that data is lost, restore the archive " +
    `(${tools.listArchive}, ${tools.restore}), which loses any writes that hadn't been archived. ` +
    IF_CLONED;
  return { reason: "archiveAhead", detail: ARCHIVE_AHEAD, hint };
}

function adviceIfRestored(tools: Tools): Advice {
  const hint =
    "keep this node's data until you've checked which cluster is the right one " +
    `(${tools.listArchive}). If the restore was a mistake or a drill, stop the restored ` +
    "cluster and move the directory named after its ID out of the archive. Otherwise, move " +
    "this node's data directory aside so that it can join the restored cluster, which " +
    "doesn't include any writes that hadn't been archived";
  const detail = "Its cluster has been replaced by a restored one";
  return { reason: "witnessUnusable", detail, hint };
}

export type WaitCause = Obstacle | { readonly type: "noVote" | "noTicket" };

/** Explains why a node can't continue without `partner`, and what the operator can do about it. */
export function adviceFor(cause: WaitCause, partner: NodeId, tools: Tools): Advice {
  const start = `start node "${partner}" with its existing data, or fix the connection to it`;
  const afterLoss =
    "If its data is lost, recover from whichever copy has the higher index: this node's data " +
    `(${tools.recover}) or the archive (${tools.listArchive}, ${tools.restore}). Either ` +
    `way, you'll lose any writes that only node "${partner}" had`;
  const advice = (reason: string, detail: string, hint = `${start}. ${afterLoss}`) => ({
    reason,
    detail,
    hint,
  });
  switch (cause.type) {
    case "noVote":
    case "marked":
      return advice(
        "partnerRanAlone",
        `It's waiting for node "${partner}", which may have been running alone`,
      );
    case "archiveAhead":
      return advice("partnerRanAlone", ARCHIVE_AHEAD, `${start}. ${afterLoss}. ${IF_CLONED}`);
    case "missing":
      return advice("witnessUnusable", "Its witness ticket is missing from the archive");
    case "noTicket":
      return advice("witnessUnusable", "The cluster doesn't have a witness ticket");
    case "unreachable": {
      const detail = `It can't use the witness: ${printable(cause.cause)}`;
      return advice("witnessUnusable", detail, `restore access to the archive, or ${start}`);
    }
    case "restored":
      return adviceIfRestored(tools);
    case "starting": {
      const detail = `It won't contact the witness until ${START_WAIT_MS / 1000} seconds after startup`;
      return advice("witnessPending", detail, `wait, or ${start}`);
    }
  }
}
