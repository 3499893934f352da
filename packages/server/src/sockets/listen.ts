// Opens the listening socket for the HTTP port or the client port.

import type { AddressInfo, Server } from "node:net";
import { listenError } from "@quorate/connection";
import type { HostPort } from "@quorate/contracts/adapter-kit";

/**
 * Starts listening and resolves to the bound address. `option` is the option name to mention in
 * errors.
 */
export async function listenAt(
  server: Server,
  { host, port }: HostPort,
  option: string,
): Promise<HostPort> {
  await new Promise<void>((resolve, reject) => {
    // Leave this listener attached after startup, so that a failure to accept a connection doesn't
    // crash the process.
    server.on("error", (cause) => reject(listenError(cause, { host, port }, option)));
    // Without `exclusive`, every `node:cluster` worker would share the same port.
    server.listen({ host, port, exclusive: true }, resolve);
  });
  const address = server.address() as AddressInfo; // safe, since it's listening on TCP, not a pipe
  return { host, port: address.port };
}
