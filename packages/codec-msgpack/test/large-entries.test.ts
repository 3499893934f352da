// Large entries make the buffer of msgpackr grow while it writes a message.

import { expect, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

test.each([
  { sizes: [5000] },
  { sizes: [3, 4096, 70_000, 0, 4095, 9000, 7] },
  { sizes: [5000, ...Array.from({ length: 50 }, () => 100)] },
])("entries of mixed sizes reach each peer unchanged, list %#", ({ sizes }) => {
  const codec = msgpackCodec();
  const entries = sizes.map((size, at) => {
    return {
      index: at + 1,
      term: 1,
      kind: "command",
      data: new Uint8Array(size).fill(at + 1),
    } as const;
  });
  const fields = {
    type: "appendRequest",
    from: "n1",
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    leaderCommit: 0,
  } as const;
  const envelopes = ["n2", "n3"].map((to) => {
    return {
      clusterName: "orders",
      incarnation: "5f1c",
      message: { ...fields, to, entries },
    };
  });
  const encoded = envelopes.map((envelope) => codec.encode(envelope));
  expect(encoded.map((bytes) => codec.decode(bytes))).toEqual(envelopes);
});
