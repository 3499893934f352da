// Runs the conformance suite, which every adapter of this kind must pass.

import { describe, test } from "node:test";
import { codecConformance } from "@quorate/conformance";
import { textCodec } from "../src/index.ts";

codecConformance(
  { describe, test },
  {
    name: "textCodec",
    makeCodec: () => textCodec(),
    makeLimited: (maxBytes) => textCodec({ maxBytes }),
  },
);
