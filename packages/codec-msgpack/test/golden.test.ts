// Detects accidental changes of the format. golden.txt has the encoding of every sample message,
// and `vitest run -u` records it again.

import { sampleEnvelopes } from "@quorate/conformance";
import { expect, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

test("writes the recorded bytes of every type of message", async () => {
  const codec = msgpackCodec();
  const lines = sampleEnvelopes().map(
    (envelope) =>
      `${envelope.message.type} ${Buffer.from(codec.encode(envelope)).toString("hex")}\n`,
  );
  await expect(lines.join("")).toMatchFileSnapshot("golden.txt");
});
