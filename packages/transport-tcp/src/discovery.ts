// Discovers nodes whose IDs aren't known in advance, by resolving DNS names and then asking the
// node at each address for its ID.

import { isIP } from "node:net";
import { type Discovery, type FoundNode, QuorateError } from "@quorate/contracts";
import { formatHostPort, parseHostPort, printable } from "@quorate/contracts/adapter-kit";
import { type TcpAddress } from "./address.ts";
import type { Context } from "./context.ts";
import { DialledConnection } from "./dial.ts";
import { codes } from "./handshake.ts";

/** The context of a running transport, along with the IP address and port it's bound to. */
type Running = { readonly context: Context; readonly bound: TcpAddress };

export class TcpDiscovery implements Discovery {
  #running: Running | undefined;
  /** Callbacks that `close` uses to abort in-flight `identify` calls. */
  readonly #aborts = new Set<() => void>();

  start(running: Running): void {
    this.#running = running;
  }

  close(): void {
    this.#running = undefined;
    for (const abort of this.#aborts) abort();
  }

  async resolve(name: string): Promise<readonly string[]> {
    if (this.#running === undefined) throw notRunning();
    return this.#running.context.names.resolve(name);
  }

  async identify(text: string): Promise<FoundNode> {
    if (this.#running === undefined) throw notRunning();
    const { context, bound } = this.#running;
    const address = parseHostPort(text);
    if (address === undefined) {
      const message = `invalid address "${printable(text)}"`;
      throw new QuorateError({ code: codes.unreachable, message });
    }
    const { promise, resolve, reject } = Promise.withResolvers<FoundNode>();
    const route = { peer: undefined, lane: "control", address } as const;
    const connection = new DialledConnection(context, route, {
      onOpen({ nodeId, incarnation, instance }, localHost) {
        connection.close();
        const { identity } = context;
        const hasSameStore = nodeId === identity.nodeId && incarnation === identity.incarnation;
        const isCopy = hasSameStore && instance !== context.instance;
        resolve({ nodeId, ownAddress: ownAddressOf(bound, localHost), isCopy });
      },
      onWritable() {},
      onEnd: ({ code, reason, detail }) =>
        reject(new QuorateError({ code, reason, message: detail })),
    });
    const abort = (): void => {
      connection.close();
      reject(notRunning());
    };
    this.#aborts.add(abort);
    return promise.finally(() => this.#aborts.delete(abort));
  }
}

/**
 * Works out the address that other nodes can reach this node at. If we're listening on all
 * interfaces, the outbound connection's local address will work. Otherwise we have to use the bound
 * address, since outbound traffic may leave through an interface we aren't listening on.
 */
function ownAddressOf(bound: TcpAddress, localHost: string | undefined): string {
  const isEverywhere = bound.host === "::" || bound.host === "0.0.0.0";
  const host = isEverywhere && localHost !== undefined ? localHost : bound.host;
  const unmapped = host.replace(/^::ffff:/i, "");
  return formatHostPort({ host: isIP(unmapped) === 4 ? unmapped : host, port: bound.port });
}

function notRunning(): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLOSED",
    message: "discovery is only available while the transport is running",
  });
}
