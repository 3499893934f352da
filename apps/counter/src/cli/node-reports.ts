// Collects the status of all nodes, for commands that compare them.

import { codeOf } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import { askNode } from "./cluster-calls.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";

/** A node that takes longer counts as unreachable. In ms. */
const answerWithinMs = 2000;

/** The status of a node, or the error of the request. */
export type NodeReport = {
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status: NodeStatus | undefined;
  readonly error: { readonly code: string; readonly message: string } | undefined;
};

/** Requests the status of the endpoints, then of the other members that they list. */
export async function collectReports(io: CliIo, endpoints: readonly string[]): Promise<readonly NodeReport[]> {
  const rejections: Error[] = [];
  const asked = await Promise.all(endpoints.map((endpoint) => ask(io, { endpoint, id: undefined }, rejections)));
  // Credentials that no node accepts are a mistake of the caller, and the error has its remedy.
  if (rejections[0] !== undefined && asked.every(({ status }) => status === undefined)) throw rejections[0];
  const seen = new Set(asked.map(({ id, endpoint }) => id ?? endpoint));
  const members = asked.flatMap(({ status }) => status?.members ?? []);
  const others = new Map(
    members.flatMap(({ id, http }) => (http === null || seen.has(id) || seen.has(http) ? [] : [[id, http]])),
  );
  const answers = await Promise.all([...others].map(([id, http]) => ask(io, { endpoint: http, id }, [])));
  const reports = [...asked.map((report) => withMemberId(report, members)), ...answers];
  const byNode = new Map(reports.map((report) => [report.id ?? report.endpoint, report]));
  return [...byNode.values()].toSorted((a, b) => ((a.id ?? a.endpoint) < (b.id ?? b.endpoint) ? -1 : 1));
}

/** Of several that call themselves leader, the one with the latest term: the others do not know yet. */
export function leaderOf(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  return statuses.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term)[0];
}

async function ask(
  io: CliIo,
  { endpoint, id }: Pick<NodeReport, "endpoint" | "id">,
  rejections: Error[],
): Promise<NodeReport> {
  try {
    const request = { method: "GET", path: "/v1/status" } as const;
    const { body } = await askNode({ io, request, endpoint, timeoutMs: answerWithinMs });
    const status = body as NodeStatus; // the body of every node's status
    return { endpoint, id: status.id, status, error: undefined };
  } catch (error) {
    const code = codeOf(error);
    // Wrong addresses are mistakes of the caller, not news about a node.
    if (code === undefined || error instanceof UsageError || !(error instanceof Error)) throw error;
    if (/UNAUTHENTICATED|FORBIDDEN|CERTIFICATE|TLS|OPTIONS/.test(code)) rejections.push(error);
    return { endpoint, id, status: undefined, error: { code, message: error.message } };
  }
}

/** A node that does not answer still has a name if another one knows its address. */
function withMemberId(report: NodeReport, members: NodeStatus["members"]): NodeReport {
  const member = members.find(({ http }) => http === report.endpoint);
  return report.id === undefined && member !== undefined ? { ...report, id: member.id } : report;
}
