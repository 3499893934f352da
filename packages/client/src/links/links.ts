// Chooses the link to a node: HTTP, or at most one connection to each client port, made when it is needed.

import type { ConnectSettings } from "../options.ts";
import type { EncodedRequest } from "../protocol/requests.ts";
import { Connection } from "./connection.ts";
import { post } from "./http.ts";
import { isClientPort, type Receiver, type Sent } from "./link.ts";

/** Sends requests to endpoints such as `tcp://127.0.0.1:8201`. */
export class Links {
  readonly #settings: ConnectSettings;
  readonly #connections = new Map<string, Connection>();

  constructor(settings: ConnectSettings) {
    this.#settings = settings;
  }

  send(endpoint: string, request: EncodedRequest, receiver: Receiver): Sent {
    const open = this.#connections.get(endpoint);
    if (open !== undefined) return open.send(request, receiver);
    if (!isClientPort(endpoint)) return post(this.#settings, { endpoint, request, receiver });
    const connection = new Connection(this.#settings, endpoint, () => this.#connections.delete(endpoint));
    this.#connections.set(endpoint, connection);
    return connection.send(request, receiver);
  }

  /** Sends what waits, then closes all connections. Answers are discarded. */
  close(): void {
    for (const connection of this.#connections.values()) connection.close();
  }
}
