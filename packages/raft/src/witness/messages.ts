// Operator-facing messages for two-node clusters. Any hint that could lead to lost writes must say
// so.

import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../api.ts";
import type { Advice } from "../members/conditions/no-leader.ts";
import { type Obstacle, START_WAIT_MS } from "./claims.ts";
import type { Problem } from "./tickets.ts";

export function onOneDisk(id: NodeId): Condition {
  const detail = `${id} runs alone: an acknowledged write is on one disk until the archive has it`;
  return { code: "QUORATE_ON_ONE_DISK", detail };
}

export function unusable({ reason, id, cause = "" }: Problem, archive: string): Condition {
  const causes = {
    unreachable: `${id} cannot use the archive: ${printable(cause)}`,
    optionMissing: `${id} lacks the option witness`,
    probeFailed: `a listing of ${archive} lacks an object that the other node has just stored`,
    missing: `${id} does not find the ticket in ${archive}`,
    marked: `the ticket in ${archive} has the mark of an unfinished claim`,
  };
  return unusableBecause(reason, causes[reason]);
}

export const noTicket: Condition = unusableBecause("noTicket", "the leader has created no ticket");

function unusableBecause(reason: string, cause: string): Condition {
  const detail = `the witness is unusable, so the failure of one node may stop the other: ${cause}`;
  return { code: "QUORATE_WITNESS_UNUSABLE", reason, detail };
}

export type WaitCause = Obstacle | { readonly type: "noVote" | "noTicket" };

/** Explains why a node can't continue without `partner`, and what the operator can do about it. */
export function adviceFor(cause: WaitCause, partner: NodeId): Advice {
  const start = `start ${partner} with its data, or repair the connection to it`;
  const afterLoss =
    "If its disk is lost, use the copy with the higher index: this disk (quorate recover) or the " +
    `archive (quorate archive list, quorate restore). Both lose writes that only ${partner} had`;
  const advice = (reason: string, detail: string, hint = `${start}. ${afterLoss}`) => ({
    reason,
    detail,
    hint,
  });
  switch (cause.type) {
    case "noVote":
    case "marked":
      return advice("partnerRanAlone", `It waits for ${partner}, which may have run alone`);
    case "archiveAhead":
      return advice("partnerRanAlone", "The archive has entries that this disk lacks");
    case "missing":
      return advice("witnessUnusable", "Its ticket is not in the archive");
    case "noTicket":
      return advice("witnessUnusable", "The pair has no ticket of the witness");
    case "unreachable": {
      const detail = `It cannot use the witness: ${printable(cause.cause)}`;
      return advice("witnessUnusable", detail, `repair the access to the archive, or ${start}`);
    }
    case "restored": {
      const hint = "move the data directory aside, so that this node joins the restored cluster";
      const loss = "That cluster lacks the writes that were not in the archive";
      return advice("witnessUnusable", "A restore has replaced its cluster", `${hint}. ${loss}`);
    }
    case "starting": {
      const detail = `It asks the witness ${START_WAIT_MS / 1000} s after its start`;
      return advice("witnessPending", detail, `wait, or ${start}`);
    }
  }
}
