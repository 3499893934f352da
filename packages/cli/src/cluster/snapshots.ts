// Takes and downloads the snapshots of running nodes. One node that fails does not keep a command
// from using the others.

import { fullCodeOf, QuorateError, reasonOf } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { TakenSnapshot } from "@quorate/server/http";
import { isStream, writeOutputFile } from "../files/output-file.ts";
import type { Cli } from "../program/cli.ts";
import { describeCause } from "./http.ts";
import { rejectIfHung, skipHungEndpoints } from "./hung-endpoints.ts";
import { openResponse } from "./requests.ts";

type Saved = { readonly clusterId: string; readonly index: number; readonly from: string };
type SnapshotRequest = {
  readonly method?: "POST";
  readonly endpoint: string;
  readonly path: string;
};

const SNAPSHOT_PATH = "/v1/cluster/snapshot";
/** Long enough for a large state. */
const DEFAULT_TIMEOUT_MS = 600_000;
/** After these errors no further node is asked, because each would reject the same credentials. */
const credentialCodes = /(UNAUTHENTICATED|FORBIDDEN|OPTIONS_INVALID|certificateRejected)$/;
/** A download ends after this time without a byte. A longer wait for its start is reported. */
const MAX_SILENCE_MS = 20_000;

/** Yields the new snapshot of each endpoint. If nodes have failed, it throws at the end. */
export async function* takeSnapshots(cli: Cli): AsyncIterable<TakenSnapshot> {
  const problems: QuorateError[] = [];
  // One node at a time, because a snapshot slows its node down.
  for (const endpoint of cli.endpoints()) {
    try {
      await rejectIfHung(cli, endpoint);
      const response = await requestSnapshot(cli, {
        method: "POST",
        endpoint,
        path: SNAPSHOT_PATH,
      });
      // This route responds with the snapshot that it has taken.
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

/** Writes the snapshot of the first node that returns a complete snapshot. */
export async function saveSnapshot(
  cli: Cli,
  file: string,
  { isStale = false }: { readonly isStale?: boolean } = {},
): Promise<Saved> {
  // With `forward`, a follower responds too, which spares the leader.
  const path = `${SNAPSHOT_PATH}?${isStale ? "consistency=stale" : "forward=true"}`;
  const problems: QuorateError[] = [];
  for (const endpoint of await skipHungEndpoints(cli)) {
    let response: Response | undefined;
    try {
      response = await requestSnapshot(cli, { endpoint, path });
      await writeOutputFile(file, completeBody(response, endpoint), 0o600);
      const { headers } = response;
      const clusterId = headers.get("raft-cluster-id") ?? "unknown";
      return { clusterId, index: Number(headers.get("raft-index")), from: endpoint };
    } catch (error) {
      // In a pipe, a second snapshot would follow the beginning of the first.
      const hasPartialOutput = response !== undefined && isStream(file);
      if (!concernsOneNode(error) || hasPartialOutput) throw error;
      problems.push(error);
    }
  }
  const reasons = problems.map(({ code, message }) => `${code}: ${message}`);
  const message = `No node returned a snapshot. ${reasons.join(" ")}`;
  // The error of a node, such as a missing leader, explains more than an endpoint that is down.
  const reported = problems.find(({ code }) => code !== "QUORATE_UNREACHABLE");
  const hint =
    "Check that the nodes are running and that there is a leader. " +
    "Without a leader, quorate snapshot save FILE --stale saves what one node has.";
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
  const notice = `waiting up to ${timeoutMs} ms for the snapshot of ${request.endpoint}\n`;
  const timer = setTimeout(() => cli.io.stderr(notice), MAX_SILENCE_MS);
  try {
    return await openResponse(cli, { ...request, timeoutMs }, "raft-index");
  } finally {
    clearTimeout(timer);
  }
}

/** Yields the body, and throws at its end if bytes are missing. */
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
  const message = `The snapshot ended after ${received}${reason}. It came from ${endpoint}.`;
  const hint = "Try again: the node may have stopped during the transfer.";
  throw new QuorateError({ code: "QUORATE_RESPONSE_INVALID", message, hint, retryable: true });
}

/** Yields the chunks, and throws if the node stops sending. A slow consumer does not count. */
async function* untilSilent(body: Response["body"]): AsyncIterable<Uint8Array> {
  if (body === null) return;
  const reader = body.getReader();
  try {
    for (;;) {
      const { promise: silence, resolve } = Promise.withResolvers<undefined>();
      const timer = setTimeout(() => resolve(undefined), MAX_SILENCE_MS);
      const chunk = await Promise.race([reader.read(), silence]).finally(() => clearTimeout(timer));
      if (chunk === undefined) throw new Error(`nothing arrived for ${MAX_SILENCE_MS} ms`);
      if (chunk.done) return;
      yield chunk.value;
    }
  } finally {
    // A body that has failed has ended already.
    reader.cancel().catch(() => {});
  }
}
