// Opens the transport's own connections, trying each known broker in turn.
//
// The NATS client's reconnect logic is turned off, because it permanently forgets any broker that
// fails before the first connection, and stops dialling if the wall clock is set back.

import { isIP } from "node:net";
import { connect, type ConnectionOptions, type NatsConnection } from "@nats-io/transport-node";
import { isLoginRejection } from "./failure.ts";
import { authenticatorOf, withFilesLoaded } from "./login-files.ts";
import type { BrokerOptions, Settings } from "./options.ts";
import type { OwnedSockets } from "./owned-sockets.ts";
import { mayDial } from "./plain-text.ts";

type Parts = {
  readonly connectTo: BrokerOptions;
  readonly insecure: boolean;
  readonly timeouts: Settings["timeouts"];
  readonly clientName: string;
  readonly sockets: OwnedSockets;
  readonly closing: AbortSignal;
  /** Called for the first advertised address that we can't use because it would need TLS. */
  readonly onSkipped: (address: string) => void;
};

export class Dialler {
  readonly #parts: Parts;
  /** The addresses that the NATS cluster last advertised, if `discoversServers` is set. */
  #advertised: readonly string[] = [];
  /**
   * The hostname of the last encrypted connection. Brokers usually advertise IP addresses that
   * aren't in their certificates, so we verify those brokers against this name instead.
   */
  #tlsName: string | undefined;
  #lastUsed: string | undefined;
  #hasSkipped = false;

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
    const addresses = [...new Set([...connectTo.servers, ...this.#advertised])];
    const errors = new Map<string, unknown>();
    for (const address of this.#inDiallingOrder(addresses)) {
      closing.throwIfAborted();
      try {
        const connection = await sockets.run(() => connect(this.#optionsFor(address)));
        this.#lastUsed = address;
        this.rememberAdvertised(connection);
        return connection;
      } catch (error) {
        errors.set(address, error);
        sockets.destroyAll();
      }
    }
    const causes = addresses.map((address) => errors.get(address));
    throw causes.find(isLoginRejection) ?? causes[0];
  }

  /** Records the addresses that a broker advertises, so that they outlast the connection. */
  rememberAdvertised(connection: NatsConnection): void {
    const { info } = connection;
    const { connectTo, insecure, onSkipped } = this.#parts;
    if (connectTo.ignoreClusterUpdates !== false || info === undefined) return;
    const current = connection.getServer();
    const advertised = [current, ...(info.connect_urls ?? [])];
    this.#advertised = advertised.filter((address) => mayDial(address, connectTo, insecure));
    const skipped = advertised.find((address) => !this.#advertised.includes(address));
    if (skipped !== undefined && !this.#hasSkipped) {
      this.#hasSkipped = true;
      onSkipped(skipped);
    }
    const isEncrypted = info.tls_required === true || info.tls_available === true;
    if (isEncrypted && !hasIpAddress(current)) this.#tlsName = hostOf(current);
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
    const { credentialsFile, servers, tls, ...login } = connectTo;
    const servername =
      hasIpAddress(address) && !servers.includes(address) ? this.#tlsName : undefined;
    const namedTls = servername === undefined ? tls : { servername, ...tls };
    return {
      ignoreClusterUpdates: true,
      ...login,
      ...(credentialsFile !== undefined && { authenticator: authenticatorOf(credentialsFile) }),
      ...(namedTls && { tls: withFilesLoaded(namedTls) }),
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

function hasIpAddress(address: string): boolean {
  return isIP(hostOf(address)) !== 0;
}

/** Returns the host in `host:port` or `[host]:port`. */
function hostOf(address: string): string {
  return address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}
