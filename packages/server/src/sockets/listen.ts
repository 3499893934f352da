// Opens the socket of either port.

import type { AddressInfo, Server } from "node:net";
import { listenError } from "@quorate/connection";
import type { HostPort } from "@quorate/contracts/adapter-kit";

/** Resolves with the address at which the server listens. `option` names the setting in errors. */
export async function listenAt(
  server: Server,
  { host, port }: HostPort,
  option: string,
): Promise<HostPort> {
  await new Promise<void>((resolve, reject) => {
    // The listener stays, so that a connection that cannot be accepted does not end the process.
    server.on("error", (cause) => reject(listenError(cause, { host, port }, option)));
    // Without `exclusive`, all workers of node:cluster would share the port.
    server.listen({ host, port, exclusive: true }, resolve);
  });
  const address = server.address() as AddressInfo; // the server listens, and not on a pipe
  return { host, port: address.port };
}
