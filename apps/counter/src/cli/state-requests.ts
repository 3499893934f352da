// Requests that read or change the state of the service: their options as headers and query parameters, their answers for people
// and scripts.

import { checkName } from "@quorate/server/http";
import { askCluster, type ClusterAnswer, type ClusterRequest } from "./cluster-calls.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import type { SharedValues } from "./options.ts";

/** The members of an answer. */
export type Answered = Readonly<Record<string, unknown>>;

/** How long a node may wait for `--min-index` before the next one is asked. */
const maxWaitMs = 750;

/** Returns the path of a counter or register. Throws `QUORATE_NAME_INVALID`. */
export function pathOf(collection: "counters" | "registers", name: string): string {
  return `/v1/${collection}/${encodeURIComponent(checkName(name))}`;
}

/** Reads at the level of the options. Rejects with a `UsageError` for options that exclude each other. */
export async function readState(io: CliIo, values: SharedValues, path: string, query = {}): Promise<Answered> {
  const { consistency, maxAgeMs, minIndex, forward } = values;
  if (maxAgeMs !== undefined && consistency !== "stale") {
    throw new UsageError("--max-age-ms is only for stale reads", "Add --consistency stale.");
  }
  if (forward === true && consistency === "stale") {
    throw new UsageError("--forward is not for stale reads", "Remove it: any node answers stale reads.");
  }
  const parameters = new URLSearchParams({
    ...query,
    ...(consistency !== undefined && { consistency }),
    ...(maxAgeMs !== undefined && { max_age_ms: String(maxAgeMs) }),
    ...(forward === true && { forward: "true" }),
    ...(minIndex !== undefined && { max_wait_ms: String(maxWaitMs) }),
  });
  const { body, headers } = await askCluster(io, values, {
    method: "GET",
    path: parameters.size === 0 ? path : `${path}?${parameters.toString()}`,
    headers: minIndex === undefined ? {} : { "raft-min-index": String(minIndex) },
  });
  return { ...body, consistency: headers.get("raft-consistency") };
}

/** Writes once, however often the request must be repeated. Rejects like `askCluster`. */
export async function writeState(io: CliIo, values: SharedValues, request: ClusterRequest): Promise<Answered> {
  const idempotencyKey = values.idempotencyKey ?? timedKey();
  const headers = { ...request.headers, "idempotency-key": idempotencyKey };
  const answer = await askCluster(io, values, { ...request, headers });
  return {
    ...answer.body,
    ...positionOf(answer),
    replayed: answer.headers.has("idempotency-replayed"),
    idempotencyKey,
  };
}

function positionOf({ headers }: ClusterAnswer): { readonly index: number; readonly term: number } {
  return { index: Number(headers.get("raft-index")), term: Number(headers.get("raft-term")) };
}

/** A UUID of version 7. The nodes refuse such a key when it is too old to be recognised, instead of repeating the write. */
function timedKey(): string {
  const time = Date.now().toString(16).padStart(12, "0");
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}
