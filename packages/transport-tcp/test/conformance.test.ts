// Runs the conformance suite for transports, in plain text.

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
