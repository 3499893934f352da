// The route that moves leadership: to a voter that the caller names, or to the one that has most of the log.

import { codeOf } from "@quorate/contracts";
import * as v from "valibot";
import { jsonAnswer } from "../responses/answers.ts";
import { optional, refuseHeaders } from "../requests/validators.ts";
import { detailOf, leaderOf, problemResponse } from "../responses/problem.ts";
import { newLeader } from "../responses/schemas.ts";
import { builtIn, type BuiltInAnswer } from "../operation.ts";

const maxIdBytes = 256;

/** Refusals that hold until the configuration changes; the others are about this moment and end by themselves. */
const impossible: ReadonlySet<unknown> = new Set(["notAVoter", "noOtherVoter"]);

const sizeRule = ({ received }: { received: string }): string =>
  `has ${received} bytes; ids have 1 to ${maxIdBytes}`;
const id = v.pipe(
  v.string("must be the id of a node, as a string"),
  v.minBytes(1, sizeRule),
  v.maxBytes(maxIdBytes, sizeRule),
);
const transfer = {
  summary: "Transfer the leadership",
  body: { to: optional(id, "Default: the voter with the most complete log.") },
  responses: { 200: newLeader },
};

/** `POST /v1/cluster/leader-transfer` */
export const transferLeadership: BuiltInAnswer = builtIn(
  transfer,
  async (service, request, { to }) => {
    // A transfer has no key: repeated, it would move leadership once more.
    refuseHeaders(request.headers, ["idempotency-key", "if-match", "if-none-match"]);
    try {
      const { leaderId, term } = await service.node.raft.transferLeadership(to);
      const leader = leaderOf(service, leaderId);
      if (leader === null) throw new Error(`${leaderId} leads, but its address is not known`);
      const { clusterId, lastApplied } = service.node.raft.currentStatus();
      const position = { index: lastApplied, term };
      return jsonAnswer({ leader, term }, { clusterId, position, consistency: "stale" });
    } catch (error) {
      if (codeOf(error) === "QUORATE_PROPOSAL_TIMEOUT") {
        const hint = "Check the current leader before you repeat the request.";
        return problemResponse(service, request.url, error, { hint });
      }
      if (codeOf(error) !== "QUORATE_TRANSFER_REFUSED") throw error;
      const reason = detailOf(error, "reason");
      const { voters } = service.node.raft.currentStatus().configuration;
      const hint =
        reason === "inProgress"
          ? "Wait until the other transfer has ended: it usually takes less than a second."
          : `The voters are ${voters.join(", ")}: choose one that does not lead.`;
      return problemResponse(service, request.url, error, {
        status: impossible.has(reason) ? 422 : 409,
        hint,
      });
    }
  },
);
