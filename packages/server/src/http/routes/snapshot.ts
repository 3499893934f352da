// The route of snapshots: the whole state as of one moment, as a stream that quorate snapshot restore reads, or only stored.

import { QuorateError } from "@quorate/contracts";
import { emptyQuery } from "@quorate/state/internal";
import { encodeHeader } from "../../snapshot-file.ts";
import { headersOf, jsonAnswer, streamHeaders } from "../responses/answers.ts";
import type { Service } from "../service.ts";
import { readRequestOf } from "../requests/parameters.ts";

/** `GET /v1/cluster/snapshot`, and how many clients are reading one. */
export class SnapshotRoute {
  readonly #maxAtOnce: number;
  #count = 0;

  constructor(maxAtOnce: number) {
    this.#maxAtOnce = maxAtOnce;
  }

  /** The snapshot contains every write that was acknowledged before, unless a stale one is asked for. */
  async get(service: Service, request: Request): Promise<Response> {
    const { consistency } = await service.node.raft.query(emptyQuery, readRequestOf(request));
    // A snapshot that nothing reads is not taken.
    if (request.method === "HEAD") return new Response(null, { status: 200 });
    if (this.#count >= this.#maxAtOnce) {
      const message = `${service.node.id} is already sending ${this.#count} snapshots.`;
      const hint = "Retry after a moment, use another node, or raise http.maxSnapshots.";
      throw new QuorateError({ code: "QUORATE_BUSY", message, hint });
    }
    this.#count += 1;
    try {
      const { snapshot, chunks } = (await service.node.openSnapshot()) ?? throwNone(service);
      const header = encodeHeader({
        ...snapshot,
        cluster: service.node.cluster,
        node: service.node.id,
      });
      const headers = {
        "content-type": "application/octet-stream",
        "content-length": String(header.byteLength + snapshot.sizeBytes),
        ...headersOf({ clusterId: service.node.raft.clusterId, position: snapshot, consistency }),
        ...streamHeaders,
      };
      return new Response(streamOf(this.#bytesOf(header, chunks)), { headers });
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
      // The header waits for the first chunk: the stored snapshot is closed only by an iteration that has begun.
      const unsent = [header];
      for await (const chunk of chunks()) yield* [...unsent.splice(0), chunk];
      yield* unsent;
    } finally {
      this.#count -= 1;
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
  const { index, term, sizeBytes } = (await service.node.takeSnapshot()) ?? throwNone(service);
  const { clusterId, firstIndex } = service.node.raft.currentStatus();
  const body: TakenSnapshot = { node: service.node.id, index, term, sizeBytes, firstIndex };
  return jsonAnswer(body, { clusterId, position: { index, term }, consistency: "stale" });
}

/** Reads the first part at once, unlike `ReadableStream.from`: a generator that has not begun would not run its `finally`. */
function streamOf(parts: AsyncGenerator<Uint8Array, void>): ReadableStream<Uint8Array> {
  return new ReadableStream({
    async pull(stream) {
      const next = await parts.next();
      if (next.done === true) stream.close();
      else stream.enqueue(next.value);
    },
    cancel: async () => void (await parts.return()),
  });
}

function throwNone({ node }: Service): never {
  const hint =
    "A node has no snapshot until it has applied an entry, or if it was started without a snapshot store.";
  throw new QuorateError<string>({
    code: "QUORATE_NOT_FOUND",
    message: `${node.id} has no snapshot.`,
    hint,
  });
}
