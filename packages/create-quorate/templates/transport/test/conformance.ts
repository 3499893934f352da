// Runs the conformance suite that every transport must pass.

import { after, describe, test } from "node:test";
import { transportConformance } from "@quorate/conformance";
import { sockets } from "../src/index.ts";

transportConformance(
  { describe, test, after },
  {
    name: "sockets",
    newNetwork: () => ({
      transport: (_nodeId, { address, codec }) => sockets({ codec })(address),
    }),
  },
);
