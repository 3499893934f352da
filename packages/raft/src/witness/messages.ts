// Operator-facing messages for two-node clusters. Any hint that could lead to lost writes must say
// so.

import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../api.ts";
import type { Tools } from "../loop/tools.ts";
import type { Advice } from "../members/conditions/no-leader.ts";
import { type Obstacle, START_WAIT_MS } from "./claims.ts";
import type { Problem } from "./tickets.ts";

export function onOneDisk(id: NodeId): Condition {
  const detail =
    `node "${id}" is running alone, so acknowledged writes are only stored on one disk until ` +
    "they're archived";
  return { code: "QUORATE_ON_ONE_DISK", detail };
}

export function unusable({ reason, id, cause = "" }: Problem, archive: string): Condition {
  const causes = {
    unreachable: `node "${id}" can't use the archive: ${printable(cause)}`,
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
      return advice("partnerRanAlone", "The archive contains entries that this node doesn't have");
    case "missing":
      return advice("witnessUnusable", "Its witness ticket is missing from the archive");
    case "noTicket":
      return advice("witnessUnusable", "The cluster doesn't have a witness ticket");
    case "unreachable": {
      const detail = `It can't use the witness: ${printable(cause.cause)}`;
      return advice("witnessUnusable", detail, `restore access to the archive, or ${start}`);
    }
    case "restored": {
      const hint = "move the data directory aside so that this node can join the restored cluster";
      const loss = "The restored cluster doesn't include any writes that hadn't been archived";
      return advice(
        "witnessUnusable",
        "Its cluster has been replaced by a restored one",
        `${hint}. ${loss}`,
      );
    }
    case "starting": {
      const detail = `It won't contact the witness until ${START_WAIT_MS / 1000} seconds after startup`;
      return advice("witnessPending", detail, `wait, or ${start}`);
    }
  }
}
