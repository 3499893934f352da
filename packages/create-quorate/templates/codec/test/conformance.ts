// Runs the conformance suite that every codec must pass.

import { after, describe, test } from "node:test";
import { codecConformance } from "@quorate/conformance";
import { textCodec } from "../src/index.ts";
import { makeCodec, module } from "./open.ts";

codecConformance(
  { describe, test, after },
  {
    name: "textCodec",
    makeCodec,
    module,
    makeLimited: (maxBytes) => textCodec({ maxBytes }),
  },
);
