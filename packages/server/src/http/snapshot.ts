// The route of snapshots: the whole state as of one moment, as a stream that quorate snapshot restore reads, or only stored.

import { QuorateError } from "@quorate/contracts";
import type { SnapshotSource } from "@quorate/node";
import { emptyQuery } from "@quorate/state";
import { encodeHeader } from "../snapshot-file.ts";
import { streamHeaders } from "./answers.ts";
import type { Service } from "../service-node.ts";
import { readRequestOf } from "./request-headers.ts";

/** `GET /v1/cluster/snapshot`, and how many clients are reading one. */
export class SnapshotRoute {
  readonly #maxAtOnce: number;
  #count = 0;

  constructor(maxAtOnce: number) {
    this.#maxAtOnce = maxAtOnce;
  }

  /** The snapshot contains every write that was acknowledged before, unless a stale one is asked for. */
  async get(service: Service, request: Request): Promise<Response> {
    const used = await service.node.query(emptyQuery, readRequestOf(request));
    // A snapshot that nothing reads is not taken.
    if (request.method === "HEAD") return new Response(null, { status: 200 });
    if (this.#count >= this.#maxAtOnce) throw tooMany(service, this.#count);
    this.#count += 1;
    const onEnd = (): void => {
      this.#count -= 1;
    };
    try {
      const source = await service.node.openSnapshot();
      if (source === undefined) throw none(service);
      return streamOf(service, source, { consistency: used.consistency, onEnd });
    } catch (error) {
      onEnd();
      throw error;
    }
  }
}

/** The response to `POST /v1/cluster/snapshot`. */
export type TakenSnapshot = {
  readonly node: string;
  /** The last entry in it. */
  readonly index: number;
  readonly term: number;
  readonly sizeBytes: number;
  /** Where the node's log begins now. */
  readonly firstIndex: number;
};

/** `POST /v1/cluster/snapshot`: this node, leader or not, stores a snapshot now and shortens its log. */
export async function takeSnapshot(service: Service): Promise<Response> {
  const taken = await service.node.takeSnapshot();
  if (taken === undefined) throw none(service);
  const { index, term, sizeBytes } = taken;
  const { firstIndex } = service.node.currentStatus();
  const body: TakenSnapshot = { node: service.nodeId, index, term, sizeBytes, firstIndex };
  return new Response(JSON.stringify(body), {
    status: 200,
    headers: {
      "content-type": "application/json",
      "cache-control": "no-store",
      "raft-index": String(index),
      "raft-term": String(term),
      "raft-consistency": "stale",
    },
  });
}

function streamOf(
  service: Service,
  source: SnapshotSource,
  { consistency, onEnd }: { readonly consistency: string; readonly onEnd: () => void },
): Response {
  const { snapshot } = source;
  const header = encodeHeader({ ...snapshot, cluster: service.clusterId, node: service.nodeId });
  const iterator = bytesOf(header, source, onEnd)[Symbol.asyncIterator]();
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await iterator.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
    async cancel() {
      await iterator.return?.();
    },
  });
  return new Response(body, {
    status: 200,
    headers: {
      "content-type": "application/octet-stream",
      "content-length": String(header.byteLength + snapshot.sizeBytes),
      ...streamHeaders,
      "raft-index": String(snapshot.index),
      "raft-term": String(snapshot.term),
      "raft-consistency": consistency,
    },
  });
}

async function* bytesOf(
  header: Uint8Array,
  { chunks }: SnapshotSource,
  onEnd: () => void,
): AsyncGenerator<Uint8Array, void> {
  try {
    yield header;
    yield* chunks();
  } finally {
    onEnd();
  }
}

function tooMany({ nodeId }: Service, count: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `${nodeId} is already sending ${count} snapshots.`,
    hint: "Retry after a moment, use another node, or raise http.maxSnapshots.",
    retryable: true,
  });
}

function none({ nodeId }: Service): QuorateError {
  return new QuorateError({
    code: "QUORATE_NOT_FOUND",
    message: `${nodeId} has no snapshot.`,
    hint: "A node has no snapshot until it has applied an entry, or if it was started without a snapshot store.",
  });
}
