// The socket-independent part of the client port. It enforces the connection limit and holds the
// state that connections share. Tests connect to it over in-memory channels.

import type { ByteChannel, ByteChannelEvents } from "@quorate/client";
import { rejectionFrame } from "@quorate/connection";
import type { Remote } from "../access/access-control.ts";
import { ClientConnection, type ConnectionParts } from "./connection.ts";
import { type AddressOf, RequestHandler, type ServedNode } from "../node/request-handler.ts";
import { UnreadResponses } from "./unread-responses.ts";

type ClientPortParts = Pick<ConnectionParts, "limits" | "clock" | "access" | "onDisconnected"> & {
  readonly node: ServedNode;
  readonly addressOf: AddressOf;
};

/** Manages a node's client connections. */
export class ClientPort {
  readonly #shared: Omit<ConnectionParts, "remote" | "onEnd">;
  readonly #connections = new Set<ClientConnection>();
  #isClosing = false;
  #onEmpty: () => void = () => {};

  constructor({ node, addressOf, ...parts }: ClientPortParts) {
    const { clock, access } = parts;
    const handler = new RequestHandler(node, addressOf, { clock, onDefect: access.onDefect });
    const unread = new UnreadResponses(parts.limits);
    this.#shared = { ...parts, clusterName: node.cluster, nodeId: node.id, handler, unread };
  }

  /** Accepts a connection and returns the handlers for its channel's events. */
  accept(channel: ByteChannel, remote: Remote = {}): ByteChannelEvents {
    const { maxConnections } = this.#shared.limits;
    if (this.#isClosing || (this.#connections.size >= maxConnections && !this.#makeRoom())) {
      const detail = this.#isClosing
        ? "the node is shutting down"
        : `all ${maxConnections} of the node's client connections are busy`;
      channel.write(rejectionFrame({ code: "QUORATE_BUSY", detail, clusterName: "", nodeId: "" }));
      channel.end();
      return { onData: () => {}, onDrain: () => {}, onClose: () => {} };
    }
    const connection: ClientConnection = new ClientConnection(channel, {
      ...this.#shared,
      remote,
      onEnd: () => {
        this.#connections.delete(connection);
        if (this.#connections.size === 0) this.#onEmpty();
      },
    });
    this.#connections.add(connection);
    return connection;
  }

  /** Disconnects any client whose token or certificate is no longer accepted. */
  checkClients(): void {
    for (const connection of this.#connections) connection.checkClient();
  }

  /**
   * Stops accepting connections and requests, waits up to `graceMs` for in-flight requests to
   * finish, and then closes all connections.
   */
  async close(graceMs: number): Promise<void> {
    this.#isClosing = true;
    this.#shared.handler.watches.close();
    for (const connection of this.#connections) connection.end();
    if (this.#connections.size > 0) {
      const { clock } = this.#shared;
      const { promise, resolve } = Promise.withResolvers<void>();
      const cancel = clock.schedule(clock.now() + graceMs, resolve);
      this.#onEmpty = resolve;
      await promise;
      cancel();
    }
    for (const connection of this.#connections) connection.destroy();
  }

  /** Evicts the connection that has been idle the longest. Returns false if they're all busy. */
  #makeRoom(): boolean {
    const idle = [...this.#connections].filter(({ isIdle }) => isIdle);
    const [oldest] = idle.toSorted((a, b) => a.usedAtMs - b.usedAtMs);
    oldest?.reject({
      code: "QUORATE_BUSY",
      detail: "the idle connection was closed to make room for another client",
    });
    return oldest !== undefined;
  }
}
