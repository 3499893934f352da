// Runs the conformance suite for transports, with and without encryption.

import { randomBytes } from "node:crypto";
import { connect } from "node:net";
import { plainCodec, type TestNode, transportConformance } from "@quorate/conformance";
import { afterAll, describe, test } from "vitest";
import { type TcpTransport, tcpTransport, type TcpTransportOptions } from "../src/index.ts";
import { Authority, Files } from "./authority.ts";

function networkOf(optionsOf: (nodeId: string) => Partial<TcpTransportOptions>) {
  const transports = new Map<string, TcpTransport>();
  const transport = (nodeId: string) => {
    const made = tcpTransport({
      listen: { host: "127.0.0.1", port: 0 },
      peers: (peer) => transports.get(peer)?.address,
      codec: plainCodec(),
      backoff: { minMs: 1, maxMs: 20 },
      ...optionsOf(nodeId),
    });
    transports.set(nodeId, made);
    return made;
  };
  return { transport };
}

/** Sends bytes to a server's port. Resolves when they are written or rejected. */
function sendNoise(server: TestNode, bytes: Uint8Array): Promise<void> {
  // The suite was given transports of this kind.
  const { address } = server.transport as TcpTransport;
  const socket = connect({ host: "127.0.0.1", port: address?.port ?? 0 });
  socket.on("error", () => {});
  socket.resume();
  socket.end(bytes);
  return new Promise((resolve) => {
    socket.once("close", () => resolve());
  });
}

function addressOf(server: TestNode): string {
  // The suite was given transports of this kind.
  return `127.0.0.1:${(server.transport as TcpTransport).address?.port}`;
}

/** Sockets and listening ports of this process. */
function openHandles(): number {
  return process.getActiveResourcesInfo().filter((kind) => /^(TCP|TLS)/.test(kind)).length;
}

transportConformance(
  { describe, test },
  {
    name: "transport-tcp",
    newNetwork: () => networkOf(() => ({})),
    sendNoise,
    openHandles,
    addressOf,
  },
);

const secret = randomBytes(32).toString("base64");

transportConformance(
  { describe, test },
  {
    name: "transport-tcp with a secret",
    newNetwork: () => networkOf(() => ({ secret })),
    sendNoise,
    openHandles,
    addressOf,
  },
);

const authority = new Authority();
// Each certificate is valid for both clusters of the suite, so the handshake must keep them apart.
const uris = (nodeId: string) => [`quorate://c-1/${nodeId}`, `quorate://c-2/${nodeId}`];
const files = new Map(
  ["n1", "n2", "n3"].map((nodeId) => [
    nodeId,
    new Files({ ca: authority.pem, ...authority.issue({ uris: uris(nodeId) }) }),
  ]),
);
afterAll(() => {
  for (const set of files.values()) set[Symbol.dispose]();
});

transportConformance(
  { describe, test },
  {
    name: "transport-tcp with TLS",
    sendNoise,
    openHandles,
    newNetwork: () =>
      networkOf((nodeId) => ({ tls: files.get(nodeId)?.paths ?? { ca: "", cert: "", key: "" } })),
  },
);
