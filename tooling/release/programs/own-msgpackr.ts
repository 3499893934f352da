// Checks that the installed codec doesn't share extensions or buffers with the application's own
// copy of msgpackr.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { msgpackCodec } from "@quorate/codec-msgpack";

const codec = msgpackCodec();
const envelope = {
  clusterName: "orders",
  incarnation: "5f1c",
  message: { type: "heartbeatRequest", from: "n1", to: "n2", term: 3, commitIndex: 41, round: 7 },
} as const;

for (const entryPoint of ["msgpackr", "msgpackr/index-no-eval"]) {
  const theirs = createRequire(import.meta.url)(entryPoint);
  theirs.addExtension({ Class: Array, write: () => "replaced" });
  const buffer = Buffer.alloc(8192);
  new theirs.Packr().useBuffer(buffer);

  assert.deepEqual(codec.decode(codec.encode(envelope)), envelope);
  assert(
    buffer.every((byte) => byte === 0),
    `the codec wrote to the buffer that belongs to "${entryPoint}"`,
  );
}
