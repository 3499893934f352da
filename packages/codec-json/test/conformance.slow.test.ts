// Runs the conformance suite for codecs.
import { codecConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { jsonCodec } from "../src/index.ts";

codecConformance(
  { describe, test },
  {
    name: "codec-json",
    makeCodec: jsonCodec,
    module: new URL("../src/index.ts", import.meta.url),
    makeLimited: (maxBytes) => jsonCodec({ maxBytes }),
  },
);
