// The ways in which a request of the command line can fail, each as a `fetch`.

import { clientPath, clusterIdHeader, contentType } from "@quorate/client/protocol";
import { QuorateError } from "@quorate/contracts";
import { encodeFailure, encodeResult } from "@quorate/state/protocol";
import type { CliIo } from "../../src/program/cli.ts";
import { isCall } from "./run.ts";

export type Fetch = NonNullable<CliIo["fetch"]>;

function failing(cause: Error): Fetch {
  return () => Promise.reject(new TypeError("fetch failed", { cause }));
}

function systemError(code: string, message = code): Fetch {
  return failing(Object.assign(new Error(message), { code }));
}

export function responding(status: number, body: string): Fetch {
  return () => Promise.resolve(new Response(body, { status }));
}

/** Responds in the binary protocol of @quorate/client. */
function respondingWithBytes(bytes: Uint8Array): Fetch {
  const headers = { "content-type": contentType, [clusterIdHeader]: "5f0c2a9e41d7b386" };
  return () => Promise.resolve(new Response(new Uint8Array(bytes), { headers }));
}

/** Fails like a node: in the binary protocol at the path of clients, and with JSON elsewhere. */
export function problem(status: number, code: string, extraDetails: object = {}): Fetch {
  const fields = { code, outcome: "none", retryable: false, ...extraDetails } as const;
  const binary = respondingWithBytes(
    encodeFailure(new QuorateError({ ...fields, message: "failed" })),
  );
  const json = responding(status, JSON.stringify(fields));
  return (url, init) => (url.endsWith(clientPath) ? binary : json)(url, init);
}

const position = { index: 1, term: 1, replayed: false };

/** Responds like a state that has rejected the call. */
export function rejecting(code: string): Fetch {
  return respondingWithBytes(encodeResult({ type: "rejected", code, details: {}, ...position }));
}

/** Serves the query with which a client finds its cluster, so that only the write fails. */
export function forWrites(fetch: Fetch): Fetch {
  const leader = respondingWithBytes(encodeResult({ type: "ok", value: null, ...position }));
  return (url, init) => (url.endsWith(clientPath) && !isCall(init) ? leader : fetch)(url, init);
}

export const noLeader = problem(503, "QUORATE_NO_LEADER", { retryable: true });
export const timedOut = problem(504, "QUORATE_PROPOSAL_TIMEOUT", {
  outcome: "unknown",
  retryable: true,
});

/** Each failure, with the exit codes of a read and of a write. */
export const failures = [
  ["a refused connection", systemError("ECONNREFUSED"), 6, 6],
  ["a failure of DNS", systemError("EAI_AGAIN"), 6, 6],
  ["a timeout while connecting", systemError("UND_ERR_CONNECT_TIMEOUT"), 6, 6],
  ["https:// at a plain port", systemError("ERR_SSL_WRONG_VERSION_NUMBER"), 6, 6],
  ["the same with --ca-file", systemError("EPROTO", "SSL routines:wrong version number"), 6, 6],
  ["a port that fetch rejects", failing(new Error("bad port")), 6, 6],
  ["a connection that breaks", systemError("ECONNRESET"), 6, 4],
  ["no leader", noLeader, 3, 3],
  ["a timeout of the node", timedOut, 1, 4],
  ["a timeout before the proposal", problem(504, "QUORATE_PROPOSAL_TIMEOUT"), 1, 1],
  ["a missing role", problem(403, "QUORATE_FORBIDDEN"), 1, 1],
  ["a proxy that rejects", responding(403, "<html>"), 1, 1],
  ["a proxy that lost its node", responding(502, "<html>"), 1, 4],
  ["another service", responding(200, "{}"), 1, 4],
] as const;
