// Runs the conformance suite for transports, in plain text and with a secret.

import { randomBytes } from "node:crypto";
import { transportConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { networkOf } from "./suite-network.ts";

transportConformance(
  { describe, test },
  {
    name: "transport-tcp",
    newNetwork: () => networkOf(() => ({})),
    hasDiscovery: true,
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
