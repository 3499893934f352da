// Runs the conformance suite for codecs.
import { codecConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { jsonCodec } from "../src/index.ts";

codecConformance(
  { describe, test },
  {
    name: "codec-json",
    makeCodec: () => jsonCodec(),
    makeLimited: (maxBytes) => jsonCodec({ maxBytes }),
  },
);
