// Detects hung endpoints, such as frozen nodes, which neither respond nor refuse the connection.
//
// Reads and calls can try a second node while they're still waiting for the first. That isn't safe
// for cluster changes, because both nodes might apply them, and it doesn't suit snapshots, which
// can legitimately take minutes. Those requests are only sent to nodes that have just passed this
// check.

import { QuorateError } from "@quorate/contracts";
import type { Cli } from "../program/cli.ts";
import { firstToFinish, repeatForBalancer } from "./hedge.ts";
import { sendJson } from "./http.ts";

const MAX_WAIT_MS = 10_000;
/**
 * How long to keep waiting after the first endpoint responds, so that nodes on slow links aren't
 * mistaken for hung ones.
 */
const MAX_LAG_MS = 2000;

/**
 * Returns the endpoints that aren't hung, and prints a warning for each one that is. Rejects with
 * `QUORATE_UNREACHABLE` if they're all hung.
 */
export async function skipHungEndpoints(cli: Cli): Promise<readonly string[]> {
  const { hung, nodes } = await probe(cli, cli.endpoints());
  const others = cli.endpoints().filter((endpoint) => !hung.includes(endpoint));
  if (others.length === 0) throw hungError(hung);
  for (const endpoint of hung) {
    cli.tell(`Warning: skipping ${endpoint} because it isn't responding.`);
  }
  // Start with the known nodes, because a proxy's response can leave a change's outcome unknown.
  return others.toSorted((a, b) => Number(nodes.has(b)) - Number(nodes.has(a)));
}

/** Rejects with `QUORATE_UNREACHABLE` if the endpoint is hung. */
export async function rejectIfHung(cli: Cli, endpoint: string): Promise<void> {
  const { hung } = await probe(cli, [endpoint]);
  if (hung.length > 0) throw hungError(hung);
}

async function probe(cli: Cli, endpoints: readonly string[]) {
  const waitMs = Math.min(cli.timeoutMs(), MAX_WAIT_MS);
  // If the timeout is short, leave most of it for the actual request.
  const lagMs = Math.min(waitMs / 2, MAX_LAG_MS);
  const timeout = Promise.withResolvers<void>();
  const timers = [setTimeout(timeout.resolve, waitMs)];
  const requests = new AbortController();
  const pending = new Set(endpoints);
  const nodes = new Set<string>();
  const probes = endpoints.map(async (endpoint) => {
    // Behind a load balancer, the next request will reuse whichever connection responded here.
    const attempts = repeatForBalancer(cli, (signal) =>
      requestStatus(cli, endpoint, AbortSignal.any([signal, requests.signal])),
    );
    if (await firstToFinish(attempts)) {
      nodes.add(endpoint);
      timers.push(setTimeout(timeout.resolve, lagMs));
    }
    pending.delete(endpoint);
  });
  await Promise.race([Promise.all(probes), timeout.promise]);
  for (const timer of timers) clearTimeout(timer);
  requests.abort();
  return { hung: [...pending], nodes };
}

/** Resolves with false on any failure, which is left for the real request to report. */
async function requestStatus(cli: Cli, endpoint: string, signal: AbortSignal): Promise<boolean> {
  const response = sendJson(cli.fetch, { endpoint, path: "/v1/status", signal });
  return (await response.catch(() => undefined)) !== undefined;
}

function hungError(endpoints: readonly string[]): QuorateError {
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoints.join(", ")} neither responded nor refused the connection.`,
    hint:
      "Check for a frozen node or a firewall that's dropping " +
      "packets, or try different endpoints.",
    retryable: true,
    outcome: "none",
  });
}
