// A client that sends any bytes, even malformed ones.

import type { ByteChannelEvents } from "@quorate/client";
import {
  type ClientRequest,
  encodeRequest,
  MessageReader,
  MessageWriter,
  helloFrame,
} from "@quorate/client/protocol";
import { FrameReader, readRejection } from "@quorate/connection";
import { fullCodeOf } from "@quorate/contracts";
import { decodeResult, encodeCall } from "@quorate/state/protocol";
import type { Cluster } from "./cluster.ts";
import { type End, pipe } from "./pipe.ts";

const call = encodeCall({ path: "counters.get", input: "hits" });
const conditions = {
  consistency: "stale",
  forward: false,
  minIndex: 0,
  maxAgeMs: 1e9,
  timeoutMs: 1000,
} as const;

/** A query that any member serves at once. */
export const query: ClientRequest = { type: "query", call, conditions };
/** A watch on the same query. */
export const watch: ClientRequest = { type: "watch", call, minIndex: 0 };

/** A connection of a test to one member. */
export class RawClient {
  /** Codes of rejections and failures. */
  readonly codes: string[] = [];
  responses = 0;
  isClosed = false;
  readonly near: End;
  /** The member's end. */
  readonly far: End;
  readonly #reader = new FrameReader(
    { welcome: 1024, rejection: 1024, responses: 2 ** 24, alive: 0 },
    (type, payload) => {
      if (type === "rejection") this.codes.push(readRejection(payload).code);
      if (type === "responses") this.#readResponses(new MessageReader(payload));
    },
  );
  #nextId = 1;

  private constructor(server: () => ByteChannelEvents) {
    const events = {
      onData: (bytes: Uint8Array) => this.#reader.push(bytes),
      onDrain: () => {},
      onClose: () => void (this.isClosed = true),
    };
    const { near, far } = pipe({ near: () => events, far: server });
    this.near = near;
    this.far = far;
  }

  /** Connects to a member, and sends a hello unless the test sends its own. */
  static async open(cluster: Cluster, { id = "a", greets = true } = {}): Promise<RawClient> {
    const client: RawClient = new RawClient(() => server);
    const server = cluster.member(id).port.accept(client.far.channel);
    if (greets) client.near.channel.write(helloFrame());
    await cluster.clock.run(1);
    return client;
  }

  /** Sends requests in one frame. */
  send(...requests: readonly ClientRequest[]): void {
    const frames = new MessageWriter("requests");
    for (const request of requests) {
      const { kind, content } = encodeRequest(request);
      frames.add(this.#nextId, kind, content);
      this.#nextId += 1;
    }
    this.near.channel.write(frames.take());
  }

  /** Sends requests in one frame, all with the same id. */
  sendWithId(id: number, ...requests: readonly ClientRequest[]): void {
    const frames = new MessageWriter("requests");
    for (const { kind, content } of requests.map(encodeRequest)) frames.add(id, kind, content);
    this.near.channel.write(frames.take());
  }

  #readResponses(messages: MessageReader): void {
    for (let message = messages.next(); message !== undefined; message = messages.next()) {
      this.responses += 1;
      try {
        decodeResult(message.content);
      } catch (error) {
        this.codes.push(fullCodeOf(error));
      }
    }
  }
}
