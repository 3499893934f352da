// One connection to one node. Sends all requests of one turn of the event loop in one frame. Requests beyond the node's
// limit wait here.

import {
  type FrameLimits,
  frameOf,
  FrameReader,
  type FrameType,
  Liveness,
  maxHandshakeBytes,
  type Overdue,
  readRefusal,
} from "@quorate/connection";
import { type Clock, isQuorateError, type QuorateError } from "@quorate/contracts";
import { RecentMap } from "@quorate/contracts/adapter-kit";
import type { ByteChannel, Dial } from "../protocol/channel.ts";
import { helloFrame, readWelcome } from "../protocol/greeting.ts";
import { maxFrameBytes, MessageReader, MessageWriter } from "../protocol/messages.ts";
import { type ClientRequest, type EncodedRequest, encodeRequest } from "../protocol/requests.ts";
import { type Credentials, tokenFor } from "./credentials.ts";
import { denied, lost, type Receiver } from "./link.ts";

export type ConnectionParts = {
  readonly endpoint: string;
  readonly dial: Dial;
  readonly credentials: Credentials;
  readonly clock: Clock;
  /** The connection has ended and takes no more requests. */
  readonly onEnd: () => void;
};

/** A class, because V8 moves the allocation of literals that often wait to its old generation, where they keep their calls alive. */
class Open {
  readonly id: number;
  /** Undefined when it was discarded before it was sent. */
  request: EncodedRequest | undefined;
  readonly receiver: Receiver;
  readonly isWatch: boolean;

  constructor(id: number, request: ClientRequest, receiver: Receiver) {
    this.id = id;
    this.request = encodeRequest(request);
    this.receiver = receiver;
    this.isWatch = request.type === "watch";
  }
}

/** Pings detect a node that hangs, or a path that has vanished, well before a call gives up. */
const timeouts = { handshakeMs: 5000, keepAliveMs: 2000, frameMs: 30_000, idleMs: 6000 };
const overdue: Readonly<Record<Overdue, string>> = {
  handshake: `no welcome within ${timeouts.handshakeMs} ms`,
  frame: `a frame was not complete after ${timeouts.frameMs} ms`,
  silence: `no sign of life for ${timeouts.idleMs} ms`,
};
const beforeWelcome: FrameLimits = { welcome: maxHandshakeBytes, refusal: maxHandshakeBytes };
const afterWelcome: FrameLimits = { answers: maxFrameBytes, alive: 0, refusal: maxHandshakeBytes };

/** A connection; dials at once. */
export class Connection {
  readonly #parts: ConnectionParts;
  readonly #channel: ByteChannel;
  readonly #reader: FrameReader;
  readonly #liveness: Liveness;
  readonly #frames = new MessageWriter("requests");
  /** Sent and not answered. */
  readonly #open = new RecentMap<Open>();
  /** Not sent yet, in order. */
  #queue: Open[] = [];
  #state: "greeting" | "ready" | "ended" = "greeting";
  #isFull = false;
  #isFlushScheduled = false;
  #maxInFlight = 1;
  /** Watches among the open requests: nodes do not count them. */
  #watches = 0;
  #nextId = 1;

  constructor(parts: ConnectionParts) {
    this.#parts = parts;
    this.#reader = new FrameReader(beforeWelcome, (type, payload) => this.#onFrame(type, payload));
    this.#channel = parts.dial(parts.endpoint, {
      onOpen: () => this.#sendHello(),
      onData: (bytes) => this.#onData(bytes),
      onDrain: () => {
        this.#isFull = false;
        this.#scheduleFlush();
      },
      onClose: (reason) => this.#end(reason),
    });
    this.#liveness = new Liveness({
      clock: parts.clock,
      timeouts,
      reader: this.#reader,
      onCheck: () => void this.#channel.write(frameOf("ping")),
      onOverdue: (what) => this.#destroy(overdue[what]),
    });
  }

  /** Sends a request at the end of this turn, or when there is room. Returns the function that discards it. */
  send(request: ClientRequest, receiver: Receiver): () => void {
    const open = new Open(this.#nextId, request, receiver);
    this.#nextId += 1;
    this.#queue.push(open);
    this.#scheduleFlush();
    return () => this.#discard(open);
  }

  /** Sends what waits, then ends the connection. Answers are discarded. */
  close(): void {
    if (this.#state === "ended") return;
    if (this.#state === "ready") this.#flush();
    this.#stop();
    this.#channel.end();
  }

  #sendHello(): void {
    try {
      this.#channel.write(helloFrame(tokenFor(this.#parts.endpoint, this.#parts.credentials)));
    } catch (error) {
      this.#destroy(String(error), isQuorateError(error) ? error : undefined);
    }
  }

  #discard(open: Open): void {
    if (this.#open.get(open.id) !== open) {
      // Not taken out of the queue: when many calls end at once, each would search it.
      open.request = undefined;
      return;
    }
    this.#remove(open);
    if (open.isWatch && this.#state === "ready") {
      const { kind, content } = encodeRequest({ type: "cancel" });
      this.#frames.add(open.id, kind, content);
    }
    // There may be room for another request, and the cancellation is to leave.
    this.#scheduleFlush();
  }

  #remove(open: Open): void {
    this.#open.delete(open.id);
    if (open.isWatch) this.#watches -= 1;
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled || this.#state !== "ready") return;
    if (this.#queue.length === 0 && this.#frames.isEmpty) return;
    this.#isFlushScheduled = true;
    this.#parts.clock.defer(() => {
      this.#isFlushScheduled = false;
      if (this.#state === "ready") this.#flush();
    });
  }

  #flush(): void {
    let sent = 0;
    for (const open of this.#queue) {
      if (this.#isFull || this.#open.size - this.#watches >= this.#maxInFlight) break;
      sent += 1;
      if (open.request === undefined) continue;
      this.#open.set(open.id, open);
      if (open.isWatch) this.#watches += 1;
      this.#frames.add(open.id, open.request.kind, open.request.content);
      if (this.#frames.isFull) this.#write();
    }
    if (sent > 0) this.#queue = sent === this.#queue.length ? [] : this.#queue.slice(sent);
    if (!this.#frames.isEmpty) this.#write();
  }

  #write(): void {
    if (!this.#channel.write(this.#frames.take())) this.#isFull = true;
  }

  #onData(bytes: Uint8Array): void {
    if (this.#state === "ended") return;
    try {
      this.#reader.push(bytes);
      this.#liveness.heard();
    } catch (error) {
      this.#destroy(error instanceof Error ? error.message : String(error));
    }
  }

  #onFrame(type: FrameType, payload: Uint8Array): void {
    switch (type) {
      case "welcome":
        return this.#onWelcome(readWelcome(payload).maxInFlight);
      case "refusal": {
        const { code, detail } = readRefusal(payload);
        // After a revocation, the next connection may have a new token.
        const isDenied = code === "QUORATE_UNAUTHENTICATED" && this.#state === "greeting";
        return this.#destroy(
          `${code}: ${detail}`,
          isDenied ? denied(this.#parts.endpoint, { code, detail }) : undefined,
        );
      }
      case "answers":
        return this.#onAnswers(new MessageReader(payload));
      default:
        return undefined;
    }
  }

  #onWelcome(maxInFlight: number): void {
    this.#state = "ready";
    this.#liveness.opened();
    this.#reader.limits = afterWelcome;
    this.#maxInFlight = maxInFlight;
    this.#flush();
  }

  #onAnswers(messages: MessageReader): void {
    for (let message = messages.next(); message !== undefined; message = messages.next()) {
      const open = this.#open.get(message.id);
      // Its caller may have given up.
      if (open === undefined) continue;
      if (!open.isWatch) this.#remove(open);
      open.receiver.onAnswer(message.content);
    }
    this.#scheduleFlush();
  }

  #destroy(reason: string, denial?: QuorateError): void {
    this.#end(reason, denial);
    this.#channel.destroy();
  }

  #end(reason: string, denial?: QuorateError): void {
    if (this.#state === "ended") return;
    const sent = this.#open.values();
    const unsent = this.#queue.filter(({ request }) => request !== undefined);
    this.#stop();
    this.#parts.onEnd();
    const { endpoint } = this.#parts;
    const [unanswered, unreached] = [lost(endpoint, reason, "unknown"), lost(endpoint, reason, "none")];
    for (const { receiver } of sent) receiver.onLost(unanswered);
    for (const { receiver } of unsent) receiver.onLost(denial ?? unreached);
  }

  #stop(): void {
    this.#state = "ended";
    this.#liveness.stop();
    this.#reader.stop();
    this.#open.clear();
    this.#queue = [];
  }
}
