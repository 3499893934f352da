// Implements `leader show` and `leader transfer`.

import { QuorateError } from "@quorate/contracts";
import { joinClauses } from "@quorate/contracts/internal";
import { type Cli, UsageError } from "../program/cli.ts";
import { collectReports, type NodeReport } from "../cluster/node-reports.ts";
import { addClusterOptions } from "../program/options.ts";
import { askCluster } from "../cluster/requests.ts";
import { linesText } from "../program/terminal.ts";

type Leadership = {
  readonly leader: { readonly id: string; readonly name?: string; readonly http: string | null };
  readonly term: number;
  /** Explains that an application in standby mode hasn't moved to the new leader. */
  readonly notice?: string;
};

export function addLeaderCommands(cli: Cli): void {
  const group = cli.program.command("leader").description("show the leader or transfer leadership");
  const print = (details: Leadership): void => {
    const { id, name = id, http } = details.leader;
    const place = http === null ? " (HTTP address unknown)" : ` (${http})`;
    cli.report(details, linesText([`${name} is the leader in term ${details.term}${place}`]));
  };

  addClusterOptions(group.command("show"))
    .description("show the current leader, its term and its address")
    .action(async () => {
      const reports = await collectReports(cli, cli.endpoints(), { confirm: false });
      const latest = latestClaimOf(reports);
      if (latest === undefined) throw noLeader(reports);
      print(latest);
      if (latest.confirmed) return;
      cli.tell(
        `this leader was reported by ${latest.endpoint}, but not confirmed by the leader itself`,
      );
    });

  addClusterOptions(group.command("transfer [id]"))
    .description("transfer leadership to the given node, or to the most up-to-date voter")
    .action(async (to: string | undefined) => {
      if (to === "") {
        throw new UsageError("the node ID is empty", "quorate leader transfer [ID]");
      }
      const unknownOutcomeHint =
        "Run `quorate leader show` to check the current leader before retrying.";
      const path = "/v1/cluster/leader-transfer";
      const body = await askCluster(cli, {
        method: "POST",
        path,
        body: { to },
        unknownOutcomeHint,
      });
      const leadership = body as Leadership;
      print(leadership);
      if (leadership.notice !== undefined) cli.tell(leadership.notice);
    });
}

/**
 * Returns the leader with the highest term. Within a term, the leader's own report is preferred
 * over a follower's.
 */
function latestClaimOf(reports: readonly NodeReport[]) {
  const claims = reports.flatMap(({ endpoint, status, isRelayed }) => {
    const id = status?.leaderId;
    if (status === undefined || id === undefined) return [];
    const confirmed = status.role === "leader";
    const leader = status.leader ?? { id, http: confirmed && !isRelayed ? endpoint : null };
    return [{ leader, term: status.term, endpoint, confirmed }];
  });
  claims.sort((a, b) => b.term - a.term || Number(b.confirmed) - Number(a.confirmed));
  return claims[0];
}

function noLeader(reports: readonly NodeReport[]): QuorateError {
  const describe = ({ endpoint, id = endpoint, status, error }: NodeReport): string =>
    `${id}: ${status === undefined ? error?.message : `${status.role} in term ${status.term}`}`;
  const nodes = joinClauses(reports.map(describe));
  if (reports.every(({ status }) => status === undefined)) {
    const message = `None of the nodes responded. ${nodes}`;
    const hint = "Check that the nodes are running and that the endpoints are correct.";
    return new QuorateError({ code: "QUORATE_UNREACHABLE", message, hint, retryable: true });
  }
  const message = `None of the nodes know of a leader. ${nodes}`;
  const hint =
    "Try again in a moment. If the error persists, check that a majority of the nodes are running.";
  return new QuorateError({ code: "QUORATE_NO_LEADER", message, hint, retryable: true });
}
