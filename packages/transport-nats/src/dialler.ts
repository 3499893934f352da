// Opens the transport's own connections, trying each listed broker in turn.
//
// The NATS client's reconnect logic is turned off, because it permanently forgets any broker that
// fails before the first connection, and stops dialling if the wall clock is set back.

import { connect, type ConnectionOptions, type NatsConnection } from "@nats-io/transport-node";
import { isLoginRejection } from "./failure.ts";
import { authenticatorOf, withFilesLoaded } from "./login-files.ts";
import type { BrokerOptions, Settings } from "./options.ts";
import type { OwnedSockets } from "./owned-sockets.ts";

type Parts = {
  readonly connectTo: BrokerOptions;
  readonly timeouts: Settings["timeouts"];
  readonly clientName: string;
  readonly sockets: OwnedSockets;
  readonly closing: AbortSignal;
};

export class Dialler {
  readonly #parts: Parts;
  #lastUsed: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Connects to the first broker that accepts the login. If none does, rejects with a refused login
   * if there was one, or else with the first listed broker's error. The choice doesn't depend on
   * the dialling order, so a lasting outage is only reported once.
   */
  async dial(): Promise<NatsConnection> {
    const { connectTo, sockets, closing } = this.#parts;
    const addresses = [...new Set(connectTo.servers)];
    const errors = new Map<string, unknown>();
    for (const address of this.#inDiallingOrder(addresses)) {
      closing.throwIfAborted();
      try {
        const connection = await sockets.run(() => connect(this.#optionsFor(address)));
        this.#lastUsed = address;
        return connection;
      } catch (error) {
        errors.set(address, error);
        sockets.destroyAll();
      }
    }
    const causes = addresses.map((address) => errors.get(address));
    throw causes.find(isLoginRejection) ?? causes[0];
  }

  /**
   * Shuffles the brokers to spread the load. The one we've just lost goes last, because if it has
   * stopped responding, dialling it takes the whole of `connectMs`.
   */
  #inDiallingOrder(addresses: readonly string[]): readonly string[] {
    return addresses
      .map((address) => ({ address, rank: address === this.#lastUsed ? 1 : Math.random() }))
      .toSorted((first, second) => first.rank - second.rank)
      .map(({ address }) => address);
  }

  #optionsFor(address: string): ConnectionOptions {
    const { connectTo, timeouts, clientName } = this.#parts;
    const { credentialsFile, tls, ...login } = connectTo;
    return {
      ignoreClusterUpdates: true,
      ...login,
      ...(credentialsFile !== undefined && { authenticator: authenticatorOf(credentialsFile) }),
      ...(tls && { tls: withFilesLoaded(tls) }),
      servers: address,
      name: clientName,
      noEcho: true,
      timeout: timeouts.connectMs,
      pingInterval: timeouts.pingMs,
      maxPingOut: Infinity, // `Liveness` decides when to hang up.
      reconnect: false,
      noAsyncTraces: true,
    };
  }
}
