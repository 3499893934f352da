// Runs the conformance suite for codecs.
import { codecConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

codecConformance(
  { describe, test },
  {
    name: "codec-msgpack",
    makeCodec: msgpackCodec,
    module: new URL("../src/index.ts", import.meta.url),
    makeLimited: (maxBytes) => msgpackCodec({ maxBytes }),
  },
);
