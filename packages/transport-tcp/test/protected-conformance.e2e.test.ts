// Runs the conformance suite for transports, with a certificate for each node, and with a secret.

import { randomBytes } from "node:crypto";
import { transportConformance } from "@quorate/conformance";
import { afterAll, describe, test } from "vitest";
import { Authority, Files } from "./authority.ts";
import { networkOf } from "./suite-network.ts";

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
    newNetwork: () =>
      networkOf((nodeId) => ({ tls: files.get(nodeId)?.paths ?? { ca: "", cert: "", key: "" } })),
  },
);

const secret = randomBytes(32).toString("base64");

transportConformance(
  { describe, test },
  {
    name: "transport-tcp with a secret",
    newNetwork: () => networkOf(() => ({ secret })),
    hasDiscovery: true,
  },
);
