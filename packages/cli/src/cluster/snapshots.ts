// Takes and downloads snapshots from running nodes. If one node fails, the command carries on with
// the others.

import { fullCodeOf, QuorateError, reasonOf } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { TakenSnapshot } from "@quorate/server/http";
import { isStream, writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { describeCause } from "./http.ts";
import { rejectIfHung, skipHungEndpoints } from "./hung-endpoints.ts";
import { maxWaitParameter, openResponse } from "./requests.ts";

type Saved = { readonly clusterId: string; readonly index: number; readonly from: string };
type SnapshotRequest = {
  readonly method?: "POST";
  readonly endpoint: string;
  readonly path: string;
  readonly signal?: AbortSignal;
};

const SNAPSHOT_PATH = "/v1/cluster/snapshot";
/** Ten minutes, because snapshotting a large state can be slow. */
const DEFAULT_TIMEOUT_MS = 600_000;
/**
 * Errors that stop us from trying other nodes, since they would all reject the same credentials.
 */
const credentialCodes = /(UNAUTHENTICATED|FORBIDDEN|OPTIONS_INVALID|certificateRejected)$/;
/**
 * A download is aborted if no data arrives for this long. If it takes this long to start, we only
 * print a notice.
 */
const MAX_SILENCE_MS = 20_000;

/**
 * Takes a snapshot on each endpoint and yields the results. If any nodes fail, it throws after
 * trying the rest.
 */
export async function* takeSnapshots(cli: Cli): AsyncIterable<TakenSnapshot> {
  const problems: QuorateError[] = [];
  // Go one node at a time, because taking a snapshot slows a node down.
  for (const endpoint of cli.endpoints()) {
    try {
      await rejectIfHung(cli, endpoint);
      const response = await requestSnapshot(cli, {
        method: "POST",
        endpoint,
        path: SNAPSHOT_PATH,
      });
      yield (await response.json()) as TakenSnapshot;
    } catch (error) {
      if (!concernsOneNode(error)) throw error;
      problems.push(error);
    }
  }
  const [first] = problems;
  if (first === undefined) return;
  throw copyError(first, { message: problems.map(({ message }) => message).join(" ") });
}

/**
 * Downloads a snapshot to `file`, trying each node in turn until one returns a complete copy. On
 * SIGINT or SIGTERM, it deletes the partial file and rejects with `QUORATE_ABORTED`.
 */
export async function saveSnapshot(
  cli: Cli,
  file: string,
  { isStale = false }: { readonly isStale?: boolean } = {},
): Promise<Saved> {
  const query = isStale ? "consistency=stale" : maxWaitParameter(cli.timeoutMs(DEFAULT_TIMEOUT_MS));
  const path = `${SNAPSHOT_PATH}?${query}`;
  const problems: QuorateError[] = [];
  const endpoints = await skipHungEndpoints(cli);
  // A pipe leaves nothing to clean up, and a write that's blocked on one can't be aborted.
  const signal = isStream(file) ? undefined : cli.io.catchInterrupt?.();
  for (const endpoint of endpoints) {
    let response: Response | undefined;
    try {
      response = await requestSnapshot(cli, { endpoint, path, ...(signal && { signal }) });
      await writeOutputFile(file, completeBody(response, endpoint), 0o600);
      const { headers } = response;
      const clusterId = headers.get("raft-cluster-id") ?? "unknown";
      return { clusterId, index: Number(headers.get("raft-index")), from: endpoint };
    } catch (error) {
      signal?.throwIfAborted();
      // Don't try another node after writing to a pipe, because the second snapshot would be
      // appended to the partial first one.
      const hasPartialOutput = response !== undefined && isStream(file);
      if (!concernsOneNode(error) || hasPartialOutput) throw error;
      problems.push(error);
    }
  }
  const reasons = problems.map(({ code, message }) => `${code}: ${message}`);
  const message = `None of the nodes returned a snapshot. ${reasons.join(" ")}`;
  // Prefer an error reported by a node, such as a missing leader, since it's more informative than
  // an unreachable endpoint.
  const reported = problems.find(({ code }) => code !== "QUORATE_UNREACHABLE");
  const hint =
    "Check that the nodes are running and have a leader. If there's no leader, `quorate " +
    "snapshot save FILE --stale` saves a single node's local state.";
  throw new QuorateError({
    code: reported?.code ?? "QUORATE_UNREACHABLE",
    reason: reasonOf(reported),
    message,
    hint,
  });
}

function concernsOneNode(error: unknown): error is QuorateError {
  return error instanceof QuorateError && !credentialCodes.test(fullCodeOf(error));
}

async function requestSnapshot(cli: Cli, request: SnapshotRequest): Promise<Response> {
  const timeoutMs = cli.timeoutMs(DEFAULT_TIMEOUT_MS);
  const notice = `waiting up to ${timeoutMs} ms for a snapshot from ${request.endpoint}\n`;
  const timer = setTimeout(() => cli.io.stderr(notice), MAX_SILENCE_MS);
  try {
    return await openResponse(cli, { ...request, timeoutMs }, "raft-index");
  } finally {
    clearTimeout(timer);
  }
}

/** Streams the response body, and throws at the end if it was truncated. */
async function* completeBody(
  { body, headers }: Response,
  endpoint: string,
): AsyncIterable<Uint8Array> {
  const expectedBytes = Number(headers.get("content-length"));
  let bytes = 0;
  let reason = "";
  try {
    for await (const chunk of untilSilent(body)) {
      bytes += chunk.length;
      yield chunk;
    }
    if (bytes === expectedBytes) return;
  } catch (error) {
    reason = ` (${describeCause(error)})`;
  }
  const received = `${bytes} of ${expectedBytes} bytes`;
  const message = `The snapshot download from ${endpoint} stopped after ${received}${reason}.`;
  const hint = "The node may have stopped during the transfer. Try again.";
  throw new QuorateError({ code: "QUORATE_RESPONSE_INVALID", message, hint, retryable: true });
}

/**
 * Streams the body and throws if the node stops sending. Time spent waiting for a slow consumer
 * doesn't count towards the timeout.
 */
async function* untilSilent(body: Response["body"]): AsyncIterable<Uint8Array> {
  if (body === null) return;
  const reader = body.getReader();
  try {
    for (;;) {
      const { promise: silence, resolve } = Promise.withResolvers<undefined>();
      const timer = setTimeout(() => resolve(undefined), MAX_SILENCE_MS);
      const chunk = await Promise.race([reader.read(), silence]).finally(() => clearTimeout(timer));
      if (chunk === undefined) throw new Error(`no data received for ${MAX_SILENCE_MS} ms`);
      if (chunk.done) return;
      yield chunk.value;
    }
  } finally {
    // Cancelling rejects if the stream has already failed, in which case there's nothing left to
    // clean up.
    reader.cancel().catch(() => {});
  }
}
