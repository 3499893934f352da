// Snapshot routes. GET streams a backup of the entire state in the format that `quorate snapshot
// restore` reads. POST takes a snapshot on this node and compacts its log.

import { QuorateError } from "@quorate/contracts";
import { emptyQuery } from "@quorate/state/protocol";
import { type Context, Hono } from "hono";
import { encodeHeader } from "../../snapshot-file.ts";
import { builtIn } from "../middleware/roles.ts";
import { queryOptionsOf } from "../requests/parameters.ts";
import { validateJson } from "../requests/validators.ts";
import { notFound } from "../responses/problem.ts";
import { headersOf, jsonResponse, streamHeaders } from "../responses/success.ts";
import * as schemas from "../responses/schemas.ts";
import type { Service } from "../service.ts";
import { endingWithRequest } from "../streams/observed-bodies.ts";

/** The response to `POST /v1/cluster/snapshot`. */
export type TakenSnapshot = {
  readonly node: string;
  /** The index of the last log entry included in the snapshot. */
  readonly index: number;
  readonly term: number;
  readonly sizeBytes: number;
  /** The first index in the node's log after compaction. */
  readonly firstIndex: number;
};

export function snapshotRoutes(service: Service, maxDownloads: number): Hono {
  const app = new Hono();
  const downloads = { count: 0, maxCount: maxDownloads };

  app.get(
    "/v1/cluster/snapshot",
    builtIn("admin", "Download a snapshot of the entire state", "application/octet-stream", {
      kind: "read",
    }),
    (c) => download(c, service, downloads),
  );

  app.post(
    "/v1/cluster/snapshot",
    builtIn("admin", "Take a snapshot and compact the log", schemas.takenSnapshot),
    validateJson({}),
    async (c) => {
      const { node } = service;
      const snapshot = await node.takeSnapshot();
      if (snapshot === undefined) throw noSnapshot(node.id);
      const { index, term, sizeBytes } = snapshot;
      const { firstIndex } = node.raft.currentStatus();
      const body: TakenSnapshot = { node: node.id, index, term, sizeBytes, firstIndex };
      return jsonResponse(c, body, { position: snapshot });
    },
  );

  return app;
}

/** The snapshot includes every acknowledged write, unless the client asked for a stale read. */
async function download(
  c: Context,
  { node }: Service,
  downloads: { count: number; readonly maxCount: number },
): Promise<Response> {
  const { consistency } = await node.runQuery(emptyQuery, queryOptionsOf(c));
  // Don't take a snapshot for a HEAD request, since it's expensive and the body would be discarded.
  if (c.req.method === "HEAD") return c.body(null);
  if (downloads.count >= downloads.maxCount) {
    const message = `Node "${node.id}" is already sending ${downloads.count} snapshots.`;
    const hint = "Try again shortly, use another node, or increase `http.maxSnapshots`.";
    throw new QuorateError({ code: "QUORATE_BUSY", message, hint });
  }
  downloads.count += 1;
  using slot = new DisposableStack();
  slot.defer(() => (downloads.count -= 1));
  const source = await node.openSnapshot();
  if (source === undefined) throw noSnapshot(node.id);
  const { snapshot, chunks } = source;
  const header = encodeHeader({ ...snapshot, cluster: node.cluster, node: node.id });
  return c.body(endingWithRequest(c, streamOf(bytesOf(header, chunks, slot.move()))), 200, {
    "content-type": "application/octet-stream",
    "content-length": String(header.byteLength + snapshot.sizeBytes),
    ...headersOf(c, { position: snapshot, consistency }),
    ...streamHeaders,
  });
}

async function* bytesOf(
  header: Uint8Array,
  chunks: () => AsyncIterable<Uint8Array>,
  slot: Disposable,
): AsyncGenerator<Uint8Array, void> {
  using _ = slot;
  // Yield the header from inside the loop. If it were yielded first and the client disconnected
  // before the loop started, the stored snapshot would never be closed.
  let isHeaderSent = false;
  for await (const chunk of chunks()) {
    if (!isHeaderSent) yield header;
    isHeaderSent = true;
    yield chunk;
  }
  if (!isHeaderSent) yield header;
}

/**
 * Unlike `ReadableStream.from`, this pulls the first chunk immediately. That matters because a
 * generator that's cancelled before it starts never releases what it holds.
 */
function streamOf(chunks: AsyncGenerator<Uint8Array, void>): ReadableStream<Uint8Array> {
  return new ReadableStream({
    async pull(stream) {
      const next = await chunks.next();
      if (next.done === true) stream.close();
      else stream.enqueue(next.value);
    },
    async cancel() {
      await chunks.return();
    },
  });
}

function noSnapshot(nodeId: string): Error {
  return notFound(
    `Node "${nodeId}" doesn't have a snapshot.`,
    "A node can only take a snapshot if it was started with a snapshot store and has applied at " +
      "least one entry.",
  );
}
