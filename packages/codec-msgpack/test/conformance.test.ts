// Runs the conformance suite for codecs.
import { codecConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

codecConformance(
  { describe, test },
  {
    name: "codec-msgpack",
    makeCodec: () => msgpackCodec(),
    makeLimited: (maxBytes) => msgpackCodec({ maxBytes }),
  },
);
