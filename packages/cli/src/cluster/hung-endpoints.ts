// Finds the endpoints that neither respond nor refuse the connection, such as a frozen node.
//
// A read or a call tries the next node while the first is silent. A change of the cluster cannot,
// because both nodes might make it, and a snapshot may rightly take minutes. So such requests go
// only to nodes that have just passed this check.

import { QuorateError } from "@quorate/contracts";
import type { Cli } from "../program/cli.ts";

const MAX_WAIT_MS = 10_000;
/** The wait for the other endpoints once one has responded. So a slow link excludes no node. */
const MAX_LAG_MS = 2000;

/**
 * Resolves with the endpoints that do not hang, and prints a warning for each other endpoint.
 * Rejects with `QUORATE_UNREACHABLE` if all hang.
 */
export async function skipHungEndpoints(cli: Cli): Promise<readonly string[]> {
  const hung = await findHungEndpoints(cli, cli.endpoints());
  const others = cli.endpoints().filter((endpoint) => !hung.includes(endpoint));
  if (others.length === 0) throw hungError(hung);
  for (const endpoint of hung) {
    cli.io.stderr(`Warning: ${endpoint} does not respond, and is skipped.\n`);
  }
  return others;
}

/** Rejects with `QUORATE_UNREACHABLE` if the endpoint hangs. */
export async function rejectIfHung(cli: Cli, endpoint: string): Promise<void> {
  const hung = await findHungEndpoints(cli, [endpoint]);
  if (hung.length > 0) throw hungError(hung);
}

async function findHungEndpoints(cli: Cli, endpoints: readonly string[]): Promise<string[]> {
  const waitMs = Math.min(cli.timeoutMs(), MAX_WAIT_MS);
  // Most of a short time limit must remain for the request itself.
  const lagMs = Math.min(waitMs / 2, MAX_LAG_MS);
  const timeout = Promise.withResolvers<void>();
  const timers = [setTimeout(timeout.resolve, waitMs)];
  const requests = new AbortController();
  const pending = new Set(endpoints);
  const probes = endpoints.map(async (endpoint) => {
    const hasStatus = await requestStatus(cli, endpoint, requests.signal);
    if (hasStatus) timers.push(setTimeout(timeout.resolve, lagMs));
    pending.delete(endpoint);
  });
  await Promise.race([Promise.all(probes), timeout.promise]);
  for (const timer of timers) clearTimeout(timer);
  requests.abort();
  return [...pending];
}

/** Resolves with false after any failure. The request that follows reports the cause. */
async function requestStatus(cli: Cli, endpoint: string, signal: AbortSignal): Promise<boolean> {
  try {
    const response = await cli.fetch(`${endpoint}/v1/status`, { signal, redirect: "manual" });
    await response.text();
    return response.ok;
  } catch {
    return false;
  }
}

function hungError(endpoints: readonly string[]): QuorateError {
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoints.join(", ")} neither responded nor refused the connection.`,
    hint: "Check for a frozen node or a firewall that drops packets, or use other endpoints.",
    retryable: true,
    outcome: "none",
  });
}
