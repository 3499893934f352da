// Detects accidental changes of the format. golden.txt has the encoding of every sample message,
// and `vitest run -u` records it again.

import { sampleEnvelopes } from "@quorate/conformance";
import { expect, test } from "vitest";
import { jsonCodec } from "../src/index.ts";

test("writes the recorded text of every type of message", async () => {
  const codec = jsonCodec();
  const lines = sampleEnvelopes().map(
    (envelope) => `${new TextDecoder().decode(codec.encode(envelope))}\n`,
  );
  await expect(lines.join("")).toMatchFileSnapshot("golden.txt");
});
