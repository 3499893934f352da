// The program's end of a link. It is usable until the node ends; a restart needs a new link.

import { once } from "node:events";
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  type Worker,
} from "node:worker_threads";
import { busy } from "../errors.ts";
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
  /** True during `call`. Only a user-defined function of the running statement can observe that. */
  isInCall = false;
  /** If true, a request that has ended without a response has not run. */
  hasStoppedCleanly = false;
  /** If it is set, no other link replaces this one after its end, and calls get that failure. */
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

  /** Undefined while the link is usable. */
  get disconnect(): Disconnect | undefined {
    this.#disconnect ??= receiveMessageOnPort(this.#disconnects)?.message;
    if (this.#disconnect === undefined || this.final === undefined) return this.#disconnect;
    return { type: "disconnect", failure: this.final.failure, isTakeover: false };
  }

  /** True as soon as the node begins to stop, which may be seconds before the `disconnect`. */
  hasEnded(): boolean {
    // Between two calls, only a `Goodbye` can arrive.
    if (!this.isInCall && receiveMessageOnPort(this.#end.port)) this.hasStoppedCleanly = true;
    return this.hasStoppedCleanly || this.disconnect !== undefined;
  }

  /** Blocks until the node has responded or ended. */
  call(request: Request, onCallback?: OnCallback): Response | Disconnect {
    if (this.isInCall) throw busy();
    if (this.#disconnect !== undefined) this.final?.onLateCall();
    this.isInCall = true;
    try {
      send(this.#end, request);
      for (;;) {
        const message = this.#receive();
        if (message.type === "response" || message.type === "disconnect") return message;
        if (message.type === "goodbye") this.hasStoppedCleanly = true;
        else send(this.#end, onCallback?.(message) ?? { error: "no such function" });
      }
    } finally {
      this.isInCall = false;
    }
  }

  /** Sends the only request of this link, and does not block. */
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
    // The other end is node-thread/link-server.ts.
    return receive(this.#end, () => this.disconnect) as Response | Callback | Goodbye | Disconnect;
  }
}
