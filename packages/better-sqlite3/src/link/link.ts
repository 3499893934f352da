// The application's end of a link. A link only works until the node stops, so a new one is needed
// after a restart.

import { once } from "node:events";
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  type Worker,
} from "node:worker_threads";
import { busy } from "../errors.ts";
import { duringSql } from "../hangs/pulse.ts";
import type {
  Callback,
  Disconnect,
  Failure,
  Goodbye,
  Request,
  Response,
  Returned,
} from "../protocol.ts";
import { type LinkEnd, newChannel, type NewLink, receive, send } from "./channel.ts";

export type OnCallback = (callback: Callback) => Returned;

export class Link {
  /**
   * True while `call` is running. Since `call` blocks, only a user-defined function invoked by the
   * current statement can see this set.
   */
  isInCall = false;
  /** True if the node shut down cleanly, which guarantees that unanswered requests never ran. */
  hasStoppedCleanly = false;
  /** If set, the link isn't replaced once it disconnects, and later calls fail with `failure`. */
  final: { readonly failure: Failure; readonly onLateCall: () => void } | undefined;
  readonly #end: LinkEnd;
  readonly #disconnects: MessagePort;
  #disconnect: Disconnect | undefined;

  constructor(supervisor: Worker) {
    const [own, end] = newChannel();
    const { port1, port2: disconnects } = new MessageChannel();
    this.#end = own;
    this.#disconnects = port1;
    supervisor.postMessage({ end, disconnects } satisfies NewLink, [end.port, disconnects]);
  }

  /** The reason the link was disconnected, or undefined if it's still usable. */
  get disconnect(): Disconnect | undefined {
    this.#disconnect ??= receiveMessageOnPort(this.#disconnects)?.message;
    if (this.#disconnect === undefined || this.final === undefined) return this.#disconnect;
    return { type: "disconnect", failure: this.final.failure, isTakeover: false };
  }

  /**
   * Returns true as soon as the node starts shutting down, which can be several seconds before
   * `disconnect` is set.
   */
  hasEnded(): boolean {
    // The only message that can arrive between calls is a `Goodbye`.
    if (!this.isInCall && receiveMessageOnPort(this.#end.port)) this.hasStoppedCleanly = true;
    return this.hasStoppedCleanly || this.disconnect !== undefined;
  }

  /** Sends a request and blocks until the node responds or stops. */
  call(request: Request, onCallback?: OnCallback): Response | Disconnect {
    if (this.isInCall) throw busy();
    if (this.#disconnect !== undefined) this.final?.onLateCall();
    this.isInCall = true;
    try {
      send(this.#end, request);
      for (;;) {
        const message = duringSql(() => this.#receive());
        if (message.type === "response" || message.type === "disconnect") return message;
        if (message.type === "goodbye") this.hasStoppedCleanly = true;
        else send(this.#end, onCallback?.(message) ?? { error: "no such function" });
      }
    } finally {
      this.isInCall = false;
    }
  }

  /** Sends a single request without blocking, and closes the link when it completes. */
  async callOnce(request: Request): Promise<Response | Disconnect> {
    const response = new Promise<Response>((resolve) => {
      this.#end.port.on("message", (message: Response | Goodbye) => {
        if (message.type === "response") resolve(message);
      });
    });
    const disconnect = once(this.#disconnects, "message").then(([message]): Disconnect => message);
    send(this.#end, request);
    return Promise.race([response, disconnect]).finally(() => this.close());
  }

  close(): void {
    this.#end.port.close();
    this.#disconnects.close();
  }

  #receive() {
    // These are the message types that node-thread/link-server.ts and the supervisor send.
    return receive(this.#end, () => this.disconnect) as Response | Callback | Goodbye | Disconnect;
  }
}
