// The format does not change by accident: golden.txt has the bytes of every sample. `vitest run -u` records them again.

import { sampleEnvelopes } from "@quorate/contracts/conformance";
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
