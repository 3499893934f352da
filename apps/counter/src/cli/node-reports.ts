// Collects the status of all nodes, for commands that compare them.

import { codeOf } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/server/http";
import { askNode, repeatWhileLimited } from "./cluster-calls.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";

/** A node that takes longer counts as unreachable. In ms. */
const answerWithinMs = 2000;
const confirmPath = "/v1/cluster/members?forward=true&max_wait_ms=1000";

/** The status of a node, or the error of the request. */
export type NodeReport = {
  readonly endpoint: string;
  readonly id: string | undefined;
  readonly status: NodeStatus | undefined;
  readonly error: { readonly code: string; readonly message: string } | undefined;
  readonly cause?: Error;
  /** With `confirm`: the node completed a linearizable read, so its leader has a majority now. */
  readonly confirmsLeader: boolean;
};

/** Requests the status of the endpoints, then of the other members that they list. */
export async function collectReports(
  io: CliIo,
  endpoints: readonly string[],
  { confirm = false }: { readonly confirm?: boolean } = {},
): Promise<readonly NodeReport[]> {
  const asked = await Promise.all(
    endpoints.map((endpoint) => ask(io, { endpoint: withoutLogin(endpoint), id: undefined }, confirm)),
  );
  const rejection = asked.find(({ error }) =>
    /UNAUTHENTICATED|FORBIDDEN|CERTIFICATE|TLS|OPTIONS/.test(error?.code ?? ""),
  );
  // Credentials that no node accepts are a mistake of the caller, and the error has its remedy.
  if (rejection?.cause !== undefined && asked.every(({ status }) => status === undefined)) throw rejection.cause;
  const seen = new Set(asked.map(({ id, endpoint }) => id ?? endpoint));
  const members = asked.flatMap(({ status }) => status?.members ?? []);
  const others = new Map(
    members.flatMap(({ id, http }) => (http === null || seen.has(id) || seen.has(http) ? [] : [[id, http]])),
  );
  const answers = await Promise.all([...others].map(([id, http]) => ask(io, { endpoint: http, id }, confirm)));
  const reports = [...asked.map((report) => withMemberId(report, members)), ...answers];
  // Of two reports of one node, the answer counts.
  const byNode = new Map(
    reports
      .toSorted((a, b) => Number(a.error === undefined) - Number(b.error === undefined))
      .map((report) => [report.id ?? report.endpoint, report]),
  );
  return [...byNode.values()].toSorted((a, b) => ((a.id ?? a.endpoint) < (b.id ?? b.endpoint) ? -1 : 1));
}

/** Of several that call themselves leader, the one with the latest term: the others do not know yet. */
export function leaderOf(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  return statuses.filter(({ role }) => role === "leader").toSorted((a, b) => b.term - a.term)[0];
}

async function ask(
  io: CliIo,
  { endpoint, id }: Pick<NodeReport, "endpoint" | "id">,
  confirm: boolean,
): Promise<NodeReport> {
  const get = (path: string) =>
    repeatWhileLimited(() => askNode({ io, request: { method: "GET", path }, endpoint, timeoutMs: answerWithinMs }));
  try {
    const confirmsLeader = confirm && (await get(confirmPath).then(() => true, isUnconfirmed));
    const { body } = await get("/v1/status");
    const status = body as NodeStatus; // the body of every node's status
    return { endpoint, id: status.id, status, error: undefined, confirmsLeader };
  } catch (error) {
    const code = codeOf(error);
    // Wrong addresses are mistakes of the caller, not news about a node.
    if (code === undefined || error instanceof UsageError || !(error instanceof Error)) throw error;
    return {
      endpoint,
      id,
      status: undefined,
      error: { code, message: error.message },
      cause: error,
      confirmsLeader: false,
    };
  }
}

function isUnconfirmed(error: unknown): false {
  // Also the status would not arrive.
  if (codeOf(error) === "QUORATE_UNREACHABLE") throw error;
  // The node has not tried to confirm its leader.
  if (codeOf(error) === "QUORATE_RATE_LIMITED") throw error;
  return false;
}

/** Endpoints are printed and saved, so they must contain no password. */
function withoutLogin(endpoint: string): string {
  return (/^https?:/.test(endpoint) ? URL.parse(endpoint)?.origin : undefined) ?? endpoint;
}

/** A node that does not answer still has a name if another one knows its address. */
function withMemberId(report: NodeReport, members: NodeStatus["members"]): NodeReport {
  const member = members.find(({ http }) => http === report.endpoint);
  return report.id === undefined && member !== undefined ? { ...report, id: member.id } : report;
}
