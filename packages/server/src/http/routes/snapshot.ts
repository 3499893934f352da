// Snapshot routes. GET streams a backup of the entire state in the format that `quorate snapshot
// restore` reads. POST takes a snapshot on this node and compacts its log.

import { QuorateError } from "@quorate/contracts";
import { type Context, Hono } from "hono";
import { catchUpForRead } from "../../node/catch-up.ts";
import { encodeHeader } from "../../snapshot-file.ts";
import { builtInAdminRoute } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { queryOptionsOf } from "../requests/parameters.ts";
import { validateJson } from "../requests/validators.ts";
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
  const downloads = new Downloads(service, maxDownloads);

  app.get(
    "/v1/cluster/snapshot",
    builtInAdminRoute(),
    operation({
      summary: "Download a snapshot of the entire state",
      kind: "read",
      responses: { 200: "application/octet-stream" },
    }),
    (c) => downloads.start(c),
  );

  app.post(
    "/v1/cluster/snapshot",
    builtInAdminRoute(),
    operation({
      summary: "Take a snapshot and compact the log",
      responses: { 200: schemas.takenSnapshot },
    }),
    validateJson({}),
    async (c) => {
      const { node } = service;
      const snapshot = await node.takeSnapshot();
      if (snapshot === undefined) throw noSnapshot(node.id);
      const { index, term, sizeBytes } = snapshot;
      const { clusterId, firstIndex } = node.raft.currentStatus();
      const body: TakenSnapshot = { node: node.id, index, term, sizeBytes, firstIndex };
      const details = { clusterId, position: { index, term }, consistency: "stale" } as const;
      return jsonResponse(c, body, { details });
    },
  );

  return app;
}

/** Streams snapshots to clients and limits the number of concurrent downloads. */
class Downloads {
  readonly #service: Service;
  readonly #maxCount: number;
  #count = 0;

  constructor(service: Service, maxCount: number) {
    this.#service = service;
    this.#maxCount = maxCount;
  }

  /**
   * Starts a download. The snapshot includes every acknowledged write unless the client asked for a
   * stale read.
   */
  async start(c: Context): Promise<Response> {
    const { node } = this.#service;
    const { consistency } = await catchUpForRead(node, queryOptionsOf(c));
    // Don't take a snapshot for a HEAD request, since it's expensive and the body would be
    // discarded.
    if (c.req.method === "HEAD") return c.body(null);
    if (this.#count >= this.#maxCount) {
      const message = `Node "${node.id}" is already sending ${this.#count} snapshots.`;
      const hint = "Try again shortly, use another node, or increase `http.maxSnapshots`.";
      throw new QuorateError({ code: "QUORATE_BUSY", message, hint });
    }
    this.#count += 1;
    try {
      const source = await node.openSnapshot();
      if (source === undefined) throw noSnapshot(node.id);
      const { snapshot, chunks } = source;
      const header = encodeHeader({ ...snapshot, cluster: node.cluster, node: node.id });
      const body = streamOf(this.#bytesOf(header, chunks));
      return c.body(endingWithRequest(c, body), 200, {
        "content-type": "application/octet-stream",
        "content-length": String(header.byteLength + snapshot.sizeBytes),
        ...headersOf({ clusterId: node.raft.clusterId, position: snapshot, consistency }),
        ...streamHeaders,
      });
    } catch (error) {
      this.#count -= 1;
      throw error;
    }
  }

  async *#bytesOf(
    header: Uint8Array,
    chunks: () => AsyncIterable<Uint8Array>,
  ): AsyncGenerator<Uint8Array, void> {
    try {
      // Yield the header from inside the loop. If it were yielded first and the client disconnected
      // before the loop started, the stored snapshot would never be closed.
      let isHeaderSent = false;
      for await (const chunk of chunks()) {
        if (!isHeaderSent) yield header;
        isHeaderSent = true;
        yield chunk;
      }
      if (!isHeaderSent) yield header;
    } finally {
      this.#count -= 1;
    }
  }
}

/**
 * Unlike `ReadableStream.from`, this pulls the first chunk immediately. That matters because a
 * generator that's cancelled before it starts never runs its `finally` block.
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
  return new QuorateError<string>({
    code: "QUORATE_NOT_FOUND",
    message: `Node "${nodeId}" doesn't have a snapshot.`,
    hint:
      "A node can only take a snapshot if it was started with a snapshot store and has applied " +
      "at least one entry.",
    outcome: "none",
  });
}
