// A link carries requests to one run of a node. It ends with that run.

import { once } from "node:events";
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  type Worker,
} from "node:worker_threads";
import {
  type Callback,
  type End,
  type Ending,
  type Goodbye,
  newEnds,
  type NewLink,
  receive,
  type Request,
  type Response,
  type Returned,
  send,
} from "../protocol.ts";

export type OnCallback = (callback: Callback) => Returned;

export class Link {
  /** True while a statement runs, so only a function of that statement can see it. */
  isInCall = false;
  /** If true, a request that has ended without a response has not run. */
  hasHadGoodbye = false;
  readonly #end: End;
  readonly #endings: MessagePort;
  #ending: Ending | undefined;

  constructor(supervisor: Worker) {
    const [own, end] = newEnds();
    const { port1, port2: endings } = new MessageChannel();
    this.#end = own;
    this.#endings = port1;
    supervisor.postMessage({ end, endings } satisfies NewLink, [end.port, endings]);
  }

  /** Undefined while the link is usable. */
  get ending(): Ending | undefined {
    this.#ending ??= receiveMessageOnPort(this.#endings)?.message;
    return this.#ending;
  }

  /** Blocks until the node has responded or ended. */
  call(request: Request, onCallback?: OnCallback): Response | Ending {
    if (this.isInCall) throw new TypeError("This database connection is busy executing a query");
    this.isInCall = true;
    try {
      send(this.#end, request);
      for (;;) {
        const message = this.#receive();
        if (message.type === "response" || message.type === "ending") return message;
        if (message.type === "goodbye") this.hasHadGoodbye = true;
        else send(this.#end, onCallback?.(message) ?? { error: "no such function" });
      }
    } finally {
      this.isInCall = false;
    }
  }

  /** Sends the only request of this link, and does not block. */
  async callOnce(request: Request): Promise<Response | Ending> {
    const response = new Promise<Response>((resolve) => {
      this.#end.port.on("message", (message: Response | Goodbye) => {
        if (message.type === "response") resolve(message);
      });
    });
    const ending = once(this.#endings, "message").then(([message]): Ending => message);
    send(this.#end, request);
    return Promise.race([response, ending]).finally(() => this.close());
  }

  close(): void {
    this.#end.port.close();
    this.#endings.close();
  }

  #receive() {
    // The other end is thread/caller.ts.
    return receive(this.#end, () => this.ending) as Response | Callback | Goodbye | Ending;
  }
}
