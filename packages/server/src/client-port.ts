// The client port without its sockets: everything that the connections of one node share.

import type { ByteChannel, ByteChannelEvents } from "@quorate/client/protocol";
import { refusalFrame } from "@quorate/connection";
import type { Clock } from "@quorate/contracts";
import { AccessControl, type ClientRefusal, type Remote } from "./access/access-control.ts";
import { ClientConnection } from "./client-connection.ts";
import { type ClientLimits, defaultClientLimits } from "./limits.ts";
import { type AddressOf, NodeAnswers, type ServedNode } from "./node-answers.ts";
import { UnreadAnswers } from "./unread-answers.ts";
import { Watches } from "./watches.ts";

/** A client that was disconnected because its token or certificate is no longer accepted. */
export type DisconnectedClient = ClientRefusal & {
  /** Its address. */
  readonly client: string;
};

export type ClientPortParts = {
  readonly node: ServedNode;
  readonly addressOf: AddressOf;
  readonly limits?: Partial<ClientLimits> | undefined;
  readonly clock: Clock;
  /** Default: open. */
  readonly access?: AccessControl;
  readonly onDisconnected?: ((client: DisconnectedClient) => void) | undefined;
};

/** The connections of clients to one node. */
export class ClientPort {
  readonly #parts: ClientPortParts;
  readonly #limits: ClientLimits;
  readonly #access: AccessControl;
  readonly #answers: NodeAnswers;
  readonly #watches: Watches;
  readonly #unread: UnreadAnswers;
  readonly #connections = new Set<ClientConnection>();
  #isClosing = false;
  #onEmpty: () => void = () => {};

  constructor(parts: ClientPortParts) {
    const { node, addressOf, clock } = parts;
    this.#parts = parts;
    this.#limits = { ...defaultClientLimits, ...parts.limits };
    this.#access = parts.access ?? new AccessControl();
    this.#answers = new NodeAnswers(node, addressOf);
    this.#watches = new Watches({ node, answers: this.#answers, clock });
    this.#unread = new UnreadAnswers(this.#limits);
  }

  /** The number of open connections. */
  get connections(): number {
    return this.#connections.size;
  }

  /** Takes a connection. Returns the listener for the events of its channel. */
  accept(channel: ByteChannel, remote: Remote = {}): ByteChannelEvents {
    const { clusterId, id: nodeId } = this.#parts.node.raft.currentStatus();
    if (this.#isClosing || !this.#makeRoom()) {
      const detail = this.#isClosing
        ? "the node is closing"
        : `the node has ${this.#limits.maxConnections} busy clients`;
      channel.write(refusalFrame({ code: "QUORATE_BUSY", detail, clusterId: "", nodeId: "" }));
      channel.end();
      return { onData: () => {}, onDrain: () => {}, onClose: () => {} };
    }
    const connection: ClientConnection = new ClientConnection(channel, {
      clusterId,
      nodeId,
      clock: this.#parts.clock,
      limits: this.#limits,
      answers: this.#answers,
      watches: this.#watches,
      unread: this.#unread,
      access: this.#access,
      remote,
      onRefused: (refusal) => this.#parts.onDisconnected?.({ client: remote.address ?? "a client", ...refusal }),
      onEnd: () => {
        this.#connections.delete(connection);
        if (this.#connections.size === 0) this.#onEmpty();
      },
    });
    this.#connections.add(connection);
    return connection;
  }

  /** Disconnects clients whose tokens or certificates are no longer accepted. */
  checkClients(): void {
    for (const connection of this.#connections) connection.checkClient();
  }

  /** Takes no more connections and requests, answers those under way for at most `graceMs`, then ends all connections. */
  async close(graceMs: number): Promise<void> {
    this.#isClosing = true;
    this.#watches.close();
    for (const connection of this.#connections) connection.end();
    if (this.#connections.size > 0) {
      const { clock } = this.#parts;
      const { promise, resolve } = Promise.withResolvers<void>();
      const cancel = clock.schedule(clock.now() + graceMs, resolve);
      this.#onEmpty = resolve;
      await promise;
      cancel();
    }
    for (const connection of this.#connections) connection.destroy();
  }

  /** Closes the connection that was idle for the longest time if there are too many. Returns false if all are busy. */
  #makeRoom(): boolean {
    if (this.#connections.size < this.#limits.maxConnections) return true;
    let oldest: ClientConnection | undefined;
    for (const connection of this.#connections) {
      if (connection.isIdle && connection.usedAtMs < (oldest?.usedAtMs ?? Number.POSITIVE_INFINITY))
        oldest = connection;
    }
    oldest?.refuse({ code: "QUORATE_BUSY", detail: "the connection was idle, and another client needed its place" });
    return oldest !== undefined;
  }
}
