// Sets up @quorate/client with a command's endpoints and credentials. Every command that reads or
// changes the replicated state goes through this client.

import { connect, type FetchFunction, type StateClient } from "@quorate/client";
import type { State } from "@quorate/state";
import type { Cli } from "../program/cli.ts";

/**
 * Returns a client for the cluster. Throws `UsageError` if the endpoints are missing or malformed.
 */
export function connectClient<S extends State>(cli: Cli): StateClient<S> {
  return connect<S>({
    endpoints: cli.endpoints(),
    fetch: fetchFromAnyNode(cli),
    timeoutMs: cli.timeoutMs(),
    clusterId: cli.clusterId,
  });
}

/**
 * Returns a `fetch` that lets a request move on to another node if its token is rejected.
 *
 * During a token rotation, only some of the nodes have the new files. The first rejection from each
 * node is therefore reported as a refused connection, so that the client tries the others.
 */
export function fetchFromAnyNode(cli: Cli, endpoints = cli.endpoints()): FetchFunction {
  const notRejectedYet = new Set(endpoints);
  return async (url, init) => {
    const response = await cli.fetch(url, init);
    if (response.status !== 401) return response;
    const endpoint = [...notRejectedYet].find((each) => url.startsWith(`${each}/`));
    if (endpoint === undefined || notRejectedYet.size === 1) return response;
    notRejectedYet.delete(endpoint);
    throw Object.assign(new Error("the node rejected the token"), { code: "ECONNREFUSED" });
  };
}
